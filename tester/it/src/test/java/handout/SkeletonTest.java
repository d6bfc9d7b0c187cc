package handout;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import labkit.KitJar;
import labkit.MoreOf;
import labkit.TestName;
import labkit.cluster.LabTest;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The starter code matches the contracts, compiles without warnings, and fails every test. */
@Tag("long")
@Tag("concurrent")
class SkeletonTest {

  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          ".*// Your (data|code|initialization code) here"
              + "(, if desired| \\([2-6][A-D](, [2-6][A-D])*\\))?[.:].*");

  private static final String OR_SCRIPT_FAILURE = "|[a-z0-9-]+\\.play:\\d+: .*";

  @TempDir private static Path folder;

  private static String compilerMessages = "";

  @BeforeAll
  static void compileOnce() throws IOException {
    compilerMessages = compile();
  }

  @Test
  void lab4BCompilesAndFailsWithItsMessage() {
    HandoutCopy.Output output =
        HandoutCopy.shared("4")
            .copy("skeleton-4b")
            .withJvmCaches()
            .run("make SIM=1 SEED=1 RUN='-run TestBasic4B' kvraft1");

    assertThat(output.err()).startsWith("make: ***"); // all other output goes to stdout
    assertThat(output.out())
        .anyMatch(line -> line.startsWith("seed 1: Fatal: Wrong error ErrWrongLeader"));
  }

  @ParameterizedTest
  @CsvSource({
    "raft1, raft.RaftTest, expected one leader<comma> got none|one\\(\\d+\\) failed to reach agreement"
        + "|.* 40 s.* 0 commands.* 100 .*|at .* s<comma> there is still no leader.*",
    "rsm1, rsm.RsmTest, expected 0 instead of 0<comma> .*|submit\\((Inc|Null)\\) returned Done\\(not executed\\).*"
        + "|no leader .* 10 s.*",
    "kvraft1, kvraft.KvRaftTest, Wrong error ErrWrongLeader.*|.*clerk.* ErrWrongLeader.*",
    "mr, mr.MrTest, .*isDone\\(\\) is false.*|.* 100 s: .*",
    "kvsrv1, kvsrv.KvSrvTest, .*ErrNoKey.*|Wrong version 0 expect 1",
    "shardkv, shardkv.ShardKvTest, .*ErrNoKey.*|Static wrong ShardConfig.*"
        + "|concurrentClerk: joinGroups failed: .*|history is not linearizable: .*"
        + "|group 2 .*join.*|group 1 .*leader.* 30 s",
  })
  @MoreOf("lab4BCompilesAndFailsWithItsMessage")
  void failsEveryTestWithItsLabsMessage(String lab, String testClass, String messages)
      throws ClassNotFoundException {
    HandoutCopy.Output output =
        HandoutCopy.shared("1 2 3 4 5")
            .copy("skeleton")
            .run("make SIM=1 SEED=1 RUN='-skip ExampleTest' " + lab);

    Map<String, List<String>> tests = linesByTest(output.out());
    assertThat(tests.keySet()).containsExactlyInAnyOrderElementsOf(testsOf(testClass));
    Pattern message =
        Pattern.compile(
            " *seed 1: (Fatal|\\w+\\.java:\\d+): ("
                + messages.replace("<comma>", ",")
                + OR_SCRIPT_FAILURE
                + ")");
    assertThat(tests)
        .allSatisfy((test, lines) ->
            assertThat(lines)
                .as(test)
                .anyMatch(line -> message.matcher(line).matches())
                .anyMatch(line -> line.startsWith("--- FAIL: " + test))
                .noneMatch(line -> line.contains("Exception") || line.contains("... Passed")));
    assertThat(output.status()).isEqualTo(2); // make's status for a failed command
  }

  private static Map<String, List<String>> linesByTest(List<String> out) {
    Map<String, List<String>> tests = new LinkedHashMap<>();
    List<String> lines = new ArrayList<>();
    for (String line : out) {
      if (line.startsWith("=== RUN")) {
        lines = new ArrayList<>();
        tests.put(line.replaceFirst("=== RUN +", ""), lines);
      }
      lines.add(line);
    }
    return tests;
  }

  private static List<String> testsOf(String testClass) throws ClassNotFoundException {
    Class<?> mainClass = Class.forName(testClass);
    LabTest labTest = Objects.requireNonNull(mainClass.getAnnotation(LabTest.class));
    return Stream.concat(Stream.of(mainClass), Stream.of(labTest.with()))
        .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(Test.class))
        .map(Method::getName)
        .filter(name -> !TestName.of(name).isExploration()) // only make explore runs these
        .toList();
  }

  @ParameterizedTest
  @MethodSource("contractImplementations")
  void hasTheSamePublicApiAsTheReference(String name) throws IOException, ClassNotFoundException {
    try (URLClassLoader loader = skeletonLoader()) {
      Class<?> skeleton = loader.loadClass(name);
      Class<?> reference = Class.forName(name);
      assertThat(skeleton.getClassLoader()).isNotSameAs(reference.getClassLoader());
      assertThat(publicApi(skeleton)).isEqualTo(publicApi(reference));
    }
  }

  /** A class's modifiers, interfaces, public constructors and interface methods. */
  private static List<String> publicApi(Class<?> type) {
    List<String> interfaceMethods =
        Arrays.stream(type.getInterfaces())
            .flatMap(contract -> Arrays.stream(contract.getMethods()))
            .map(Method::getName)
            .toList();
    Stream<? extends Executable> executables =
        Stream.concat(
            Arrays.stream(type.getConstructors()),
            Arrays.stream(type.getMethods())
                .filter(method -> interfaceMethods.contains(method.getName())));
    return Stream.concat(
            Stream.of(
                Modifier.toString(type.getModifiers()), List.of(type.getInterfaces()).toString()),
            executables.map(each -> each.toGenericString().replace("synchronized ", "")).sorted())
        .toList();
  }

  /** The skeleton classes that implement an interface. */
  static List<String> contractImplementations() throws IOException {
    List<String> names = new ArrayList<>();
    for (Path file : FileTree.files(CURRENT.skeletons())) {
      if (Files.readString(file).contains(" implements ")) {
        String name = CURRENT.skeletons().relativize(file).toString();
        names.add(name.replace(".java", "").replace(File.separatorChar, '.'));
      }
    }
    return names;
  }

  /** Loads the skeletons in isolation, because the reference is on this test's class path. */
  private static URLClassLoader skeletonLoader() throws IOException {
    List<URL> urls = new ArrayList<>(List.of(url(folder), url(Path.of("target", "kit.jar"))));
    for (Path entry : KitJar.classPath()) {
      if (entry.toString().endsWith(".jar")) {
        urls.add(url(entry));
      }
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static URL url(Path path) throws MalformedURLException {
    return path.toUri().toURL();
  }

  @Test
  void compilesWithoutAWarning() {
    assertThat(compilerMessages).isEmpty();
  }

  private static String compile() throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter messages = new StringWriter();
    List<String> options = List.of("-Xlint:all,-processing", "-d", folder.toString());
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      compiler
          .getTask(
              messages,
              files,
              null,
              options,
              null,
              files.getJavaFileObjectsFromPaths(FileTree.files(CURRENT.skeletons())))
          .call();
    }
    return messages.toString();
  }

  @Test
  void usesOneFormatForPlaceholders() throws IOException {
    for (Path file : FileTree.files(CURRENT.skeletons())) {
      assertThat(Files.readAllLines(file).stream().filter(line -> line.contains("// Your")))
          .isNotEmpty()
          .allMatch(line -> PLACEHOLDER.matcher(line).matches());
    }
  }
}
