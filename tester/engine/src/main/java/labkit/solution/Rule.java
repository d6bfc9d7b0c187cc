package labkit.solution;

import java.util.List;

/**
 * The reasons for objecting to a solution's code, each with advice. {@link AllowList} decides
 * whether a JDK name is reported; the rule with the longest matching prefix only explains why. So a
 * prefix may also match allowed names, such as a Scanner that reads a string.
 */
public enum Rule {
  STACK_TRACES(
      "a solution must not inspect the call stack",
      "use printStackTrace() for debugging, or pass what you need as an argument",
      """
      java.lang.StackWalker java.lang.StackTraceElement java.lang.Throwable.getStackTrace
      java.lang.Throwable.setStackTrace java.lang.Thread.getStackTrace
      java.lang.Thread.getAllStackTraces
      """),
  EXCEPTION_HANDLERS(
      "uncaught exceptions must reach the tester",
      "catch the exception inside the thread instead",
      """
      java.lang.Thread.setDefaultUncaughtExceptionHandler
      java.lang.Thread.getDefaultUncaughtExceptionHandler
      java.lang.Thread.setUncaughtExceptionHandler java.lang.Thread.getUncaughtExceptionHandler
      java.lang.Thread$UncaughtExceptionHandler java.lang.Thread$Builder
      """),
  CLASS_LOADING(
      "a solution must not load classes or resources dynamically",
      "refer to the class directly",
      """
      java.lang.ClassLoader java.lang.Class.forName java.lang.Class.getClassLoader
      java.lang.Class.getResource java.lang.Thread.getContextClassLoader
      java.lang.Thread.setContextClassLoader java.lang.Module java.lang.instrument.
      java.util.ServiceLoader java.util.ResourceBundle java.security.SecureClassLoader
      java.net.URLClassLoader
      """),
  REFLECTION(
      "a solution must not use reflection",
      "call the method or access the field directly",
      """
      java.lang.reflect. java.lang.Class java.lang.Package java.beans.
      java.util.concurrent.atomic.AtomicIntegerFieldUpdater
      java.util.concurrent.atomic.AtomicLongFieldUpdater
      java.util.concurrent.atomic.AtomicReferenceFieldUpdater
      """),
  METHOD_HANDLES(
      "a solution must not look up method handles or variable handles",
      "use a lambda or java.util.concurrent.atomic",
      "java.lang.invoke. java.lang.runtime. java.lang.constant. java.lang.classfile."),
  MEMORY(
      "a solution must not use off-heap memory",
      "use byte[] or ByteBuffer.allocate",
      """
      java.lang.foreign. java.nio.ByteBuffer.allocateDirect java.nio.MappedByteBuffer sun.misc.
      jdk.internal.
      """),
  GARBAGE_COLLECTION(
      "garbage collection timing varies from run to run",
      "use an ordinary map and remove entries explicitly",
      """
      java.lang.ref. java.util.WeakHashMap java.lang.System.gc java.lang.System.runFinalization
      java.lang.Object.finalize
      """),
  PROCESS(
      "a solution must not inspect or control its process, or start new ones",
      "return or throw instead of exiting, and use a constant for thread counts",
      """
      java.lang.Runtime java.lang.Process java.lang.System.exit java.lang.System.load
      java.lang.Shutdown java.lang.management. javax.management. com.sun. sun.management.
      """),
  SETTINGS(
      "a solution must not depend on external settings",
      "use a constant",
      """
      java.lang.System.getProperty java.lang.System.getProperties java.lang.System.setProperty
      java.lang.System.setProperties java.lang.System.clearProperty java.lang.System.getenv
      java.lang.System.getSecurityManager java.lang.Long.getLong java.lang.Integer.getInteger
      java.lang.Boolean.getBoolean java.util.Properties java.util.prefs.
      """),
  SHARED_STATE(
      "it changes global state that all servers and the tests share",
      "keep state in instance fields",
      """
      java.lang.System.setOut java.lang.System.setErr java.lang.System.setIn
      java.util.Locale.setDefault java.util.TimeZone
      java.lang.InheritableThreadLocal java.util.logging. java.security.
      """),
  THREAD_GROUPS(
      "a solution may access only the threads it started",
      "track your threads in a list",
      """
      java.lang.ThreadGroup java.lang.Thread.enumerate java.lang.Thread.activeCount
      java.lang.Thread.getThreadGroup java.lang.Thread.stop java.lang.Thread.suspend
      java.lang.Thread.resume
      """),
  FORK_JOIN(
      "simulated tests support only plain tasks in the common pool, and fail on anything else",
      "use Executors.newVirtualThreadPerTaskExecutor()",
      """
      java.util.concurrent.ForkJoin java.util.concurrent.Recursive
      java.util.concurrent.CountedCompleter java.util.concurrent.Executors.newWorkStealingPool
      java.util.concurrent.SubmissionPublisher
      """),
  FILES(
      "a solution must not use files or read console input",
      "persist state with the Persister, and print with System.out or Trace",
      """
      java.io. java.nio. java.lang.System.in java.lang.System.console java.lang.IO java.util.Scanner
      java.util.Formatter java.util.zip. java.util.jar.
      """),
  SERIALIZATION(
      "Java serialization is not supported",
      "use Codec.encode and Codec.decode from the codec package",
      "java.io.Object java.io.Externalizable"),
  NETWORK(
      "servers must communicate only through the lab's RPC system",
      "use ClientEnd.call",
      """
      java.net. javax.net. java.rmi. sun.net. java.nio.channels.Socket
      java.nio.channels.ServerSocket java.nio.channels.Datagram java.nio.channels.Select
      """),
  EXTERNAL_CODE(
      "a solution may run only the code that was submitted", "write it in Java", "javax. jdk."),
  RESERVED_NAME(
      "this class name or package is reserved",
      "give the class an unused name in raft, rsm, kvraft or a package of your own"),
  SEED(
      "servers could communicate by reseeding a shared Random",
      "give each server its own Random",
      "java.util.Random.setSeed"),
  NATIVE("native code cannot be verified", "write it in Java"),
  FINALIZER("garbage collection timing varies from run to run", "release resources in kill()"),
  SHARED_BY_SERVERS(
      "all servers and clerks in a test would share it, but real machines share no memory",
      "give each server or clerk its own"),
  KIT("it is internal to the kit", "use only the interfaces described in the lab's documentation"),
  UNRESOLVED(
      "it does not exist in the JDK or the kit",
      "compile against this version of the kit, without libraries"),
  NOT_ALLOWLISTED("submissions may use only approved APIs", "build/allowed lists them");

  final String reason;
  final String advice;
  private final List<String> prefixes;

  Rule(String reason, String advice) {
    this(reason, advice, "");
  }

  /** The prefixes, separated by whitespace, are the JDK names that this rule explains. */
  Rule(String reason, String advice, String prefixes) {
    this.reason = reason;
    this.advice = advice;
    this.prefixes = prefixes.isEmpty() ? List.of() : List.of(prefixes.split("\\s+"));
  }

  static Rule forJdkName(String name) {
    Rule best = NOT_ALLOWLISTED;
    int longestMatch = 0;
    for (Rule rule : values()) {
      for (String prefix : rule.prefixes) {
        if (name.startsWith(prefix) && prefix.length() > longestMatch) {
          best = rule;
          longestMatch = prefix.length();
        }
      }
    }
    return best;
  }
}
