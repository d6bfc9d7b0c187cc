package handout;

import static java.util.stream.Collectors.partitioningBy;
import static org.assertj.core.api.Assertions.assertThat;

import handout.HandoutCopy.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.MoreOf;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lab's usual target runs the tests that a student has added. */
@Tag("long")
@Tag("concurrent")
class OwnTestsTest {

  private static final HandoutCopy HANDOUT =
      HandoutCopy.shared("4").copy("own-tests").withJvmCaches();

  @BeforeAll
  static void addTests() throws IOException {
    HANDOUT
        .withReference()
        .withTest(
            "kvraft/PlainTest.java",
            """
            package kvraft;

            import static org.junit.jupiter.api.Assertions.*;

            import org.junit.jupiter.api.*;
            import org.junit.jupiter.params.ParameterizedTest;
            import org.junit.jupiter.params.provider.ValueSource;

            class PlainTest {
              static int runs;
              int number;

              @BeforeEach void setUp() { number = 3; }
              @AfterEach void tearDown() { System.out.println("torn down"); }

              @Test void startsAfresh() { assertEquals(4, number + ++runs); }
              @Test void TestBasic4B() { fail("not the lab's"); }
              @Test void assumes() { Assumptions.assumeTrue(false); }
              @ParameterizedTest @ValueSource(ints = {1, 2}) void each(int i) { assertEquals(1, i); }
              @Nested class Inner { @Test void nested() { assertEquals(3, number); } }
            }

            @labkit.cluster.LabTest
            class RepeatsTest {
              @RepeatedTest(2) void twice() {}
            }
            """)
        .withTest(
            "kvraft/more/Checks.java",
            """
            package kvraft.more;

            import labkit.cluster.Cluster.Net;
            import labkit.labs.kvraft.KvCluster;

            @labkit.cluster.LabTest
            class Checks {
              @org.junit.jupiter.api.Test
              void readsAnotherValue() {
                var kv = new KvCluster(kvraft.KvServer::new, kvraft.Clerk::new, 3, Net.RELIABLE, -1);
                kv.cluster().begin("another value");
                var clerk = kv.makeClerk();
                clerk.put("k", "a", 0);
                org.junit.jupiter.api.Assertions.assertEquals("b", clerk.get("k").value());
              }
            }
            """)
        .withTest(
            "kvraft/StandaloneTest.java",
            """
            package kvraft;

            import labkit.cluster.*;

            public class StandaloneTest {
              public record Ping(int number) {}
              public record Box(Object value) {}

              public static class Echo {
                static { codec.Codec.register(Ping.class); } // runs on the first server's thread
                public Box echo(Box box) { return box; }
              }

              @labkit.junit.SimulatedTest(seeds = 2)
              void registersForEveryServer() throws Exception {
                var cluster =
                    new Cluster(2, Cluster.Net.RELIABLE, (_, _, _) -> ServerFactory.Replica.of(new Echo()));
                cluster.servers().startAll();
                cluster.begin("echo");
                for (var end : cluster.makeClerkEnds(0).ends()) {
                  end.call("Echo.echo", new Box(new Ping(1)), Box.class).orElseThrow();
                }
                cluster.end();
              }
            }
            """)
        .withTest(
            "util/UtilTest.java",
            """
            package util;

            class UtilTest {
              @org.junit.jupiter.api.Test void needsOnlyLab4B() { kvraft.Clerk.class.getName(); }
            }
            """);
  }

  private static List<String> verdicts(Output output) {
    return output.out().stream()
        .filter(line -> line.startsWith("--- "))
        .map(line -> line.replaceAll("^--- | \\(.*", ""))
        .toList();
  }

  @Test
  void simulatesEachKindOfTestOrSaysWhyNot() {
    Output output = HANDOUT.run("make SIM=1 SEED=1 RUN=\"-skip '^Test(?!Basic4B)'\" kvraft1");
    Map<Boolean, List<String>> byClash =
        verdicts(output).stream().collect(partitioningBy(it -> it.endsWith("TestBasic4B")));

    assertThat(byClash.get(false))
        .as(output.text())
        .containsExactly(
            "PASS: keepsAValueWhenTheLeaderCrashes",
            "PASS: nested",
            "PASS: startsAfresh",
            "SKIP: assumes",
            "FAIL: each",
            "FAIL: twice",
            "PASS: registersForEveryServer",
            "FAIL: readsAnotherValue",
            "PASS: needsOnlyLab4B");
    assertThat(output.text())
        .contains("torn down", "each has @ParameterizedTest, so JUnit runs the test once")
        .contains("twice has @RepeatedTest: only plain @Test methods can be simulated")
        .doesNotContain("a different run");
    assertThat(byClash.get(true))
        .containsExactly("PASS: TestBasic4B", "FAIL: PlainTest.TestBasic4B");
  }

  @Test
  void aSweepsFailureReplaysWithAPage() {
    Output sweep =
        HANDOUT.run("make J=1 SEEDS=2-4 RUN=\"-run 'Checks|startsAfresh|nested'\" kvraft1");
    assertThat(sweep.rows())
        .anyMatch(row -> row.startsWith("startsAfresh 3 seeds 3 passed"))
        .anyMatch(row -> row.startsWith("nested 1 seed 1 passed"))
        .anyMatch(row -> row.startsWith("readsAnotherValue 3 seeds 0 passed 3 FAILED"));

    String replay =
        sweep.rows().stream().filter(it -> it.startsWith("replay: ")).findFirst().orElseThrow();
    Output again = HANDOUT.run(replay.substring("replay: ".length()));

    assertThat(verdicts(again)).containsExactly("FAIL: readsAnotherValue");
    assertThat(HANDOUT.folder().resolve("target/timeline/readsAnotherValue-2.html")).exists();
  }

  @Test
  void runsInRealTimeToo() {
    assertThat(verdicts(HANDOUT.run("make RUN=\"-run 'ExampleTest|twice|assumes'\" kvraft1")))
        .containsExactly("PASS: keepsAValueWhenTheLeaderCrashes", "SKIP: assumes", "PASS: twice");
  }

  @Test
  void anotherLabIgnoresThemButSaysWhereTheyAre() {
    assertThat(HANDOUT.run("make RUN='-run needsOnlyLab4B' rsm1").text())
        .contains("no tests to run; there is a matching test in kvraft1");
  }

  @Test
  void simulatesATestThatUsesDependenciesFromTheStudentsPom() throws IOException {
    HandoutCopy handout =
        HandoutCopy.shared("4")
            .copy("own-dependency")
            .withJvmCaches()
            .withTest(
                "rsm/CsvTest.java",
                """
                package rsm;

                class CsvTest {
                  @org.junit.jupiter.api.Test
                  void formats() {
                    String row = org.apache.commons.csv.CSVFormat.DEFAULT.format(1, 2);
                    org.assertj.core.api.Assertions.assertThat(row).as("the row").isNotEqualTo("1,2");
                  }
                }

                class MockTest {
                  @org.junit.jupiter.api.Test
                  void mocks() { org.mockito.Mockito.mock(raft.RaftPeer.class).kill(); }
                }
                """);
    String dependency =
        """
        <dependency>
          <groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId>
          <version>1.14.1</version><scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.assertj</groupId><artifactId>assertj-core</artifactId>
          <version>3.27.7</version><scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.mockito</groupId><artifactId>mockito-core</artifactId>
          <version>5.25.0</version><scope>test</scope>
        </dependency>
        """;
    Path pom = handout.folder().resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replace("</dependencies>", dependency + "</dependencies>"));

    Output output = handout.run("make SEEDS=1-1 RUN='-run CsvTest|MockTest' rsm1");

    assertThat(output.text())
        .containsPattern("CsvTest.java:\\d+: \\[the row] Expecting .* not to be equal to")
        .containsPattern("mocks .* 1 passed")
        .doesNotContain("static initialization");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mr", "kvsrv1", "raft1", "shardkv"})
  @MoreOf("simulatesEachKindOfTestOrSaysWhyNot")
  void theOtherLabsExamplesPass(String lab) throws IOException {
    HandoutCopy handout = HandoutCopy.shared("1 2 3 4 5").copy("example-" + lab).withReference();

    Output output = handout.run("make SEEDS=1-20 RUN='-run ExampleTest' " + lab);

    assertThat(output.rows()).as(output.text()).anyMatch(row -> row.contains("20 seeds 20 passed"));
  }
}
