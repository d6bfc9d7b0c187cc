package labkit.simulator.rewriting;

import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.usercode.Standalone;

/**
 * The JDK calls that a simulation refuses, because they start real threads, wait for the outside
 * world, or return nondeterministic results. They are matched by name, including through method
 * references and subclasses, but not through reflection. {@link MethodEntryPatch} refuses a few
 * more inside the JDK.
 */
final class RefusedCalls {

  /** Each line names a class and its refused methods. A class on its own is refused entirely. */
  private static final String THREADS_PROCESSES_AND_NATIVE_CODE =
      """
      java/util/concurrent/ForkJoinPool <init> externalSubmit submitWithTimeout invokeAny \
        awaitQuiescence awaitTermination isQuiescent setParallelism getParallelism \
        getCommonPoolParallelism getPoolSize getActiveThreadCount getRunningThreadCount \
        getStealCount getQueuedTaskCount getQueuedSubmissionCount getDelayedTaskCount \
        hasQueuedSubmissions toString
      java/util/concurrent/ForkJoinTask <init> fork invokeAll
      java/util/concurrent/Executors newWorkStealingPool
      java/util/concurrent/StructuredTaskScope
      java/util/concurrent/SubmissionPublisher
      java/lang/ref/Cleaner create
      java/lang/Runtime addShutdownHook exec halt load loadLibrary
      java/lang/ProcessBuilder
      java/lang/ProcessHandle
      java/lang/Process
      java/lang/foreign/Linker
      sun/misc/Unsafe
      sun/misc/Signal
      """;

  private static final String BLOCKING_IO =
      """
      java/net/Socket
      java/net/ServerSocket
      java/net/DatagramSocket
      java/net/URL openConnection openStream getContent
      java/net/URLConnection
      java/net/InetAddress getByName getAllByName getLocalHost
      java/net/NetworkInterface
      java/nio/channels/SocketChannel open
      java/nio/channels/ServerSocketChannel open
      java/nio/channels/DatagramChannel open
      java/nio/channels/AsynchronousSocketChannel open
      java/nio/channels/AsynchronousServerSocketChannel open
      java/nio/channels/AsynchronousFileChannel open
      java/nio/channels/AsynchronousChannelGroup
      java/nio/channels/Selector open
      java/nio/channels/Pipe open
      java/io/PipedInputStream
      java/io/PipedOutputStream
      java/io/PipedReader
      java/io/PipedWriter
      """;

  private static final String NONDETERMINISTIC =
      """
      java/lang/Thread suspend resume stop getAllStackTraces enumerate activeCount
      java/lang/ThreadGroup activeCount activeGroupCount enumerate interrupt list
      java/lang/ref/WeakReference
      java/lang/ref/SoftReference
      java/lang/ref/PhantomReference
      java/lang/ref/ReferenceQueue
      java/util/WeakHashMap
      java/lang/System load loadLibrary console getProperties
      """;

  /**
   * Calls whose results depend on the file system. {@link Standalone} mode allows them. In that
   * mode, the simulator runs any project's {@code @SimulatedTest} instead of a lab's test.
   */
  private static final String FILE_READS =
      """
      java/io/File createTempFile deleteOnExit lastModified length exists canRead canWrite \
        canExecute isFile isDirectory isHidden list listFiles listRoots createNewFile \
        getFreeSpace getTotalSpace getUsableSpace \
        getAbsolutePath getAbsoluteFile getCanonicalPath getCanonicalFile
      java/nio/file/Files createTempFile createTempDirectory getLastModifiedTime getAttribute \
        readAttributes getFileAttributeView size exists notExists isDirectory isRegularFile \
        isReadable isWritable isExecutable isHidden isSymbolicLink isSameFile \
        list walk walkFileTree find newDirectoryStream newInputStream newByteChannel \
        newBufferedReader readAllBytes readString readAllLines lines copy mismatch \
        getFileStore getOwner getPosixFilePermissions readSymbolicLink
      java/nio/file/Path toRealPath toAbsolutePath register
      java/nio/file/FileSystem newWatchService getFileStores getRootDirectories
      java/nio/channels/FileChannel lock tryLock read size map
      java/io/FileInputStream
      java/io/FileReader
      java/io/RandomAccessFile
      java/util/zip/ZipFile
      """;

  /**
   * Standalone mode also permits these classes and the management packages, which ordinary
   * libraries need. If one of them opens a socket, {@link MethodEntryPatch} still refuses that.
   */
  private static final Set<String> PERMITTED_STANDALONE =
      CollectionMethods.setOfWords(
          "java/lang/ProcessHandle java/lang/ref/Cleaner java/lang/ref/PhantomReference"
              + " java/lang/ref/ReferenceQueue java/lang/ref/SoftReference"
              + " java/lang/ref/WeakReference java/net/NetworkInterface java/net/URL"
              + " java/net/URLConnection java/util/WeakHashMap java/util/concurrent/ForkJoinTask"
              + " java/util/concurrent/SubmissionPublisher sun/misc/Unsafe");

  /** In standalone mode, each line here replaces the same class's line in the tables above. */
  private static final String REFUSED_STANDALONE =
      """
      java/lang/Runtime exec exit halt load loadLibrary
      java/lang/System exit load loadLibrary
      java/net/InetAddress getByName getAllByName
      java/util/concurrent/ForkJoinPool <init>
      """;

  /** The refused methods of each class. An empty set means all of them. */
  private static final Map<String, Set<String>> REFUSED_METHODS =
      Stream.of(
              THREADS_PROCESSES_AND_NATIVE_CODE,
              BLOCKING_IO,
              NONDETERMINISTIC,
              Standalone.isOn() ? REFUSED_STANDALONE : FILE_READS)
          .flatMap(String::lines)
          .map(line -> List.of(line.split(" +")))
          .collect(
              Collectors.toMap(
                  List::getFirst,
                  words -> Set.copyOf(words.subList(1, words.size())),
                  (_, later) -> later));

  private static final List<String> REFUSED_PACKAGES =
      List.of(
          "java/net/http/",
          "com/sun/net/httpserver/",
          "javax/net/",
          "java/rmi/",
          "java/lang/management/",
          "java/util/prefs/",
          "javax/management/",
          "com/sun/management/",
          "jdk/internal/");

  private static final ClassDesc SCANNER = ClassDesc.of("java.util.Scanner");

  private RefusedCalls() {}

  /** The name to report if a call is refused. Exception classes are always allowed. */
  static Optional<String> refusedName(ClassFiles classes, ClassDesc owner, String method) {
    Collection<String> ancestors = classes.ancestors(owner);
    if (ancestors.contains("java/lang/Throwable")) {
      return Optional.empty();
    }
    return ancestors.stream()
        .filter(name -> isRefused(name, method))
        .map(name -> simpleName(name) + (method.equals("<init>") ? "" : "." + method))
        .findFirst();
  }

  /** Whether this Scanner constructor opens a file, which only standalone mode allows. */
  static boolean isRefusedScannerConstructor(ClassDesc owner, MethodTypeDesc constructor) {
    return !Standalone.isOn()
        && owner.equals(SCANNER)
        && (constructor.parameterType(0).equals(ClassDesc.of("java.io.File"))
            || constructor.parameterType(0).equals(ClassDesc.of("java.nio.file.Path")));
  }

  private static boolean isRefused(String owner, String method) {
    if (Standalone.isOn()
        && (PERMITTED_STANDALONE.contains(owner) || owner.contains("/management/"))) {
      return false;
    }
    Set<String> methods = REFUSED_METHODS.get(owner);
    return methods != null
        ? methods.isEmpty() || methods.contains(method)
        : REFUSED_PACKAGES.stream().anyMatch(owner::startsWith);
  }

  private static String simpleName(String internalName) {
    return internalName.substring(internalName.lastIndexOf('/') + 1);
  }
}
