package architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import labkit.CodeOrigin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of docs/architecture.md: which part of the project may import which. */
@Tag("long")
class LayersTest {

  private static final JavaClasses CLASSES = Sources.classes();

  /**
   * A part, and what it may use beside itself, the JDK and JSpecify's annotations. "Libraries"
   * stands for all of them. Two dots include the packages below.
   */
  record Layer(List<Path> roots, String part, List<String> mayUse) {

    static Layer of(List<Path> roots, String line) {
      String[] words = line.strip().split(" +");
      return new Layer(roots, words[0], List.of(words).subList(1, words.length));
    }

    boolean contains(JavaClass javaClass) {
      return resideInAnyPackage(part).test(javaClass) && Sources.isIn(roots, javaClass);
    }

    ArchRule rule(DescribedPredicate<JavaClass> who) {
      return classes()
          .that(who)
          .should()
          .onlyDependOnClassesThat(describe("%s may use".formatted(this), this::mayUse));
    }

    private boolean mayUse(JavaClass used) {
      return resideInAnyPackage(part, "java..", "org.jspecify.annotations").test(used)
          || resideInAnyPackage(mayUse.toArray(String[]::new)).test(used)
          || (mayUse.contains("Libraries") && !Sources.isOfProject(used));
    }

    @Override
    public String toString() {
      return part;
    }
  }

  /** What students program against, and the reference solutions. */
  private static final String MAIN =
      """
      trace..
      labrpc.json..  com.google.gson..
      codec..        labrpc.json
      labrpc         labrpc.json codec trace
      mr..           labrpc codec trace
      raft..         labrpc codec trace
      rsm..          labrpc codec trace raft
      kvraft.rpc
      kvsrv..        labrpc codec trace kvraft.rpc
      kvraft..       labrpc codec trace raft rsm kvsrv
      shardkv..      labrpc codec trace raft rsm kvsrv kvraft.rpc
      """;

  /** Each part uses only parts above it. */
  private static final String TESTER =
      """
      labkit               labrpc.json
      labkit.events..      labkit
      labkit.simulator..   labkit labkit.events
      labkit.checker..     Libraries labkit.events
      labkit.timeline..    Libraries labkit.events
      labkit.monitors.facts       Libraries labkit.events labkit.timeline
      labkit.monitors.clients     Libraries labkit.events labkit.timeline labkit.monitors.facts shardkv
      labkit.monitors             Libraries labkit.events labkit.timeline labkit.monitors..
      labkit.report..      Libraries labkit labkit.events labkit.timeline labkit.monitors shardkv
      labkit.script        Libraries labkit
      labkit.cluster.environment  labkit labkit.simulator.. labkit.events labrpc
      labkit.cluster              Libraries labkit labkit.simulator.. labkit.checker labkit.events labkit.timeline labkit.script labkit.cluster.environment labrpc.. codec mr raft trace shardkv
      labkit.cluster.clients      labkit.checker labkit.events labkit.cluster labkit.cluster.environment labrpc codec kvraft.rpc kvsrv shardkv
      labkit.processes            labkit labkit.events labkit.monitors.facts labkit.cluster labkit.cluster.environment labrpc.. raft trace
      labkit.processes.remote     labkit labkit.events labkit.processes labkit.cluster labkit.cluster.environment labkit.cluster.clients labrpc kvsrv raft rsm trace
      labkit.cluster.raft         Libraries labkit labkit.simulator.. labkit.events labkit.timeline labkit.script labkit.processes.remote labkit.cluster labkit.cluster.environment labkit.cluster.clients labrpc.. kvraft.rpc raft
      labkit.runner..      Libraries labkit labkit.simulator.. labkit.checker labkit.events labkit.timeline labkit.monitors labkit.report labkit.script labkit.cluster.. labkit.processes labrpc raft
      labkit.junit         Libraries labkit labkit.simulator.. labkit.events labkit.timeline labkit.monitors labkit.cluster labkit.runner..
      labkit.solution..    labkit javax.tools javax.lang.model.. com.sun.source..
      labkit.command       Libraries labkit labkit.simulator.rewriting labkit.report labkit.script labkit.processes labkit.runner.. labkit.solution..
      labkit.handout..     Libraries labkit labkit.command labkit.solution
      labkit.grader..      Libraries labkit labkit.simulator.rewriting labkit.events labkit.processes labkit.runner.. labkit.solution.. labkit.handout
      runner               labkit.runner
      """;

  /** Tests that students get must not need other parts of the tester. */
  private static final String TESTS =
      """
      mr..      Libraries labkit.cluster.. labkit.processes.remote labkit.events labkit labrpc codec raft
      raft..    Libraries labkit.script labkit.cluster.. labkit.checker labkit.events labrpc codec
      rsm..     Libraries labkit.script labkit.cluster.. labkit.processes.remote labkit.checker labkit.events labrpc codec raft
      kvsrv..   Libraries labkit.script labkit.cluster.. labkit.processes.remote labkit.checker labrpc codec kvraft.rpc
      kvraft..  Libraries labkit.script labkit.cluster.. labkit.processes.remote labkit.checker labkit.events labrpc codec raft rsm kvsrv
      shardkv..  Libraries labkit.script labkit.cluster.. labkit.processes.remote labkit.events labrpc codec raft rsm kvsrv kvraft..
      """;

  static List<Layer> layers() {
    return Stream.of(
            MAIN.lines().map(line -> Layer.of(Sources.MAIN, line)),
            TESTER.lines().map(line -> Layer.of(Sources.TESTER, line)),
            TESTS.lines().map(line -> Layer.of(Sources.TESTS, line)))
        .flatMap(layers -> layers)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("layers")
  void aPartUsesOnlyWhatItsLineNames(Layer layer) {
    layer.rule(describe(layer.part, layer::contains)).check(CLASSES);
  }

  @ParameterizedTest
  @MethodSource("layers")
  void theRuleOfAPartCanFail(Layer layer) {
    assertThat(fails(layer.rule(type(LayersTest.class)))).isTrue();
  }

  @Test
  void noPackagesOfTheTesterUseEachOther() {
    slices()
        .matching("labkit.(**)")
        .should()
        .beFreeOfCycles()
        .check(CLASSES.that(describe("are the tester's", it -> Sources.isIn(Sources.TESTER, it))));
  }

  @Test
  void everyClassOfTheTesterBelongsToAPart() {
    assertThat(CLASSES.stream().filter(type -> Sources.isIn(Sources.TESTER, type)))
        .allMatch(type -> layers().stream().anyMatch(layer -> layer.contains(type)));
  }

  /** The loops of users' code take virtual time: a run that is watched would be another run. */
  @Test
  void whatWatchesARunCallsNoCodeOfUsers() {
    classes()
        .that(resideInAnyPackage("labkit.events..", "labkit.timeline..", "labkit.monitors.."))
        .and(describe("are code", LayersTest::isCodeOfTheTester))
        .should()
        .onlyDependOnClassesThat(describe("take no time", LayersTest::takesNoTime))
        .check(CLASSES);
  }

  private static boolean takesNoTime(JavaClass used) {
    JavaClass type = used.getBaseComponentType();
    return type.isPrimitive() || CodeOrigin.of(type.getName()) != CodeOrigin.USER;
  }

  /** They are on the boot class path, where there are no libraries. */
  @Test
  void whatRewrittenClassesCallNeedsTheJdkAlone() {
    classes()
        .that(resideInAnyPackage("labkit.simulator.hooks"))
        .and(describe("are code", LayersTest::isCodeOfTheTester))
        .should()
        .onlyDependOnClassesThat(resideInAnyPackage("java..", "jdk..", "labkit.simulator.hooks"))
        .check(CLASSES);
  }

  private static boolean isCodeOfTheTester(JavaClass type) {
    return Sources.isIn(Sources.TESTER, type) && !type.getSimpleName().equals("package-info");
  }

  /** A solution may have packages of its own, which lab tests and tester do not know. */
  @Test
  void otherPackagesOfASolutionUseNeitherTesterNorLibraries() {
    Layer.of(Sources.MAIN, "none labrpc codec trace mr raft rsm kvraft.. kvsrv shardkv..")
        .rule(
            describe(
                "a solution's own package",
                type ->
                    Sources.isIn(Sources.MAIN, type)
                        && layers().stream().noneMatch(layer -> layer.contains(type))))
        .allowEmptyShould(true)
        .check(CLASSES);
  }

  @Test
  void theKitUsesNoFileOfTheStudent() {
    kitUsesNoFileOfTheStudent(
            describe(
                "the kit's",
                type ->
                    Sources.isIn(Sources.TESTER, type)
                        || (Sources.isIn(Sources.MAIN, type) && !Sources.isStudents(type))))
        .check(CLASSES);
    assertThat(fails(kitUsesNoFileOfTheStudent(type(classNamed("rsm.RsmTest"))))).isTrue();
  }

  private static ArchRule kitUsesNoFileOfTheStudent(DescribedPredicate<JavaClass> kit) {
    return classes()
        .that(kit)
        .should()
        .onlyDependOnClassesThat(describe("not the student's", used -> !Sources.isStudents(used)));
  }

  private static boolean fails(ArchRule rule) {
    return rule.evaluate(CLASSES).hasViolation();
  }

  private static Class<?> classNamed(String name) {
    return CLASSES.get(name).reflect();
  }
}
