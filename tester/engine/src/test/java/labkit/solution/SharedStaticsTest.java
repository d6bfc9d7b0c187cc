package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedStaticsTest {

  private static final String IMPORTS =
      """
      package raft;
      import java.time.*;
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.concurrent.atomic.*;
      import java.util.function.*;
      """;

  @TempDir private Path folder;

  private static String file(String members) {
    return IMPORTS + "class Raft {\n" + members + "\n}";
  }

  private List<Finding> shared(String members) throws IOException {
    return SharedStatics.find(TestCompiler.compile(folder, file(members)));
  }

  /** Compiles each string as a class body, and maps it to its findings. */
  private Map<String, List<Finding>> sharedIn(String... classes) throws IOException {
    List<String> files = Stream.of(classes).map(SharedStaticsTest::file).toList();
    List<Finding> found = SharedStatics.find(TestCompiler.compileAll(folder, files));
    Map<String, List<Finding>> all = new LinkedHashMap<>();
    for (int i = 0; i < classes.length; i++) {
      all.put(classes[i], TestCompiler.rejectionsIn(i, found));
    }
    return all;
  }

  @Test
  void findsMutableStaticFields() throws IOException {
    assertThat(
            sharedIn(
                "static int shared;",
                "private static volatile boolean shared = true;",
                "static String shared = \"a\";",
                "static final List<Raft> shared = new ArrayList<>();",
                "static final Map<Integer, Raft> shared = Collections.synchronizedMap(new HashMap<>());",
                "static final Set<Integer> shared = ConcurrentHashMap.newKeySet();",
                "static final Map<Integer, Raft> shared; static { shared = new TreeMap<>(); }",
                "static final AtomicInteger shared = new AtomicInteger();",
                "static final java.util.concurrent.locks.Lock shared = new java.util.concurrent.locks.ReentrantLock();",
                "static final ExecutorService shared = Executors.newCachedThreadPool();",
                "static final CompletableFuture<Void> shared = new CompletableFuture<>();",
                "static final int[] shared = new int[5];",
                "static final Object shared = new HashMap<>();",
                "interface Names { Map<Object, Object> shared = new HashMap<>(); }",
                "static class Inner { static long shared; }",
                "enum Registry { ONE; int servers; static int shared; }"))
        .allSatisfy((field, found) ->
            assertThat(found)
                .singleElement()
                .returns(Finding.Kind.STATIC_FIELD, Finding::kind)
                .extracting(Finding::sourceName)
                .asString()
                .startsWith("raft.Raft")
                .endsWith(".shared"));
  }

  @Test
  void findsSharedLocks() throws IOException {
    assertThat(
            sharedIn(
                "static synchronized void f() {}",
                "void f() { synchronized (Raft.class) { notifyAll_(); } } void notifyAll_() {}",
                "void f() { synchronized (\"raft\") { hashCode(); } }",
                "static final Integer LOCK = 1_000; void f() { synchronized (LOCK) { hashCode(); } }",
                "static final Object LOCK = new Object(); void f() { synchronized (LOCK) { hashCode(); } }"))
        .allSatisfy((method, found) ->
            assertThat(found).extracting(Finding::rule).containsExactly(Rule.SHARED_BY_SERVERS));
  }

  @Test
  void ignoresConstants() throws IOException {
    assertThat(
            sharedIn(
                "static final int N = 5;",
                "static final Duration D = Duration.ofMillis(5), E = D.plusMillis(1);",
                "static final List<String> WORDS = List.of(\"a\", \"b\");",
                "static final Set<String> COPY = Collections.unmodifiableSet(new TreeSet<>());",
                "static final int[] PRIMES = {2, 3, 5};",
                "static final Object NOTHING = new Object();",
                "record Entry(int term, Object command) {} static final Entry NONE = new Entry(0, null);",
                "enum Op { PUT(1) { @Override int f() { return 2; } }; final int n; Op(int n) { this.n = n; } int f() { return n; } }",
                "static final Comparator<String> ORDER = Comparator.comparing(String::length).reversed();",
                "static final Function<Integer, Integer> NEXT = n -> n + 1;",
                "static final Random RANDOM = new Random();",
                "static final ThreadLocal<List<String>> MINE = ThreadLocal.withInitial(ArrayList::new);",
                "static final java.util.logging.Logger LOG = java.util.logging.Logger.getLogger(\"raft\");",
                "static final AtomicIntegerFieldUpdater<Raft> N ="
                    + " AtomicIntegerFieldUpdater.newUpdater(Raft.class, \"n\"); volatile int n;",
                "enum Role { A, B } int f(Role role) { switch (role) { case A: return 1; default: return 2; } }",
                "void f(int n) { assert n > 1; synchronized (this) { f(n); } }",
                "final Object lock = new Object(); void f() { Object o = String.class; synchronized (lock) { o.hashCode(); } }"))
        .allSatisfy((members, found) -> assertThat(found).isEmpty());
  }

  @Test
  void reportsTheLineNumber() throws IOException {
    assertThat(shared("\n  static final List<Raft> LOG =\n      new ArrayList<>();"))
        .containsExactly(
            new Finding(
                "raft/Raft.java",
                9,
                Rule.SHARED_BY_SERVERS,
                Finding.Kind.STATIC_FIELD,
                "raft.Raft.LOG"));
  }

  /** Also checks that findings in files that the student did not write are left out. */
  @Test
  void limitsTheNumberOfNotes() throws IOException {
    String fields =
        IntStream.range(0, 20).mapToObj("static int f%d;"::formatted).collect(Collectors.joining());
    Path classes = TestCompiler.compile(folder, "package raft; class Raft {" + fields + "}");
    assertThat(SharedStatics.notes(classes, List.of(Path.of("mine", "raft", "Raft.java"))))
        .hasSize(5)
        .last()
        .asString()
        .startsWith("note: 16 ");
    assertThat(SharedStatics.notes(classes, List.of(Path.of("mine", "Raft.java")))).isEmpty();
  }
}
