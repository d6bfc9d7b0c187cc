package labkit.workers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import labkit.engine.WorkerJvm;
import labkit.runner.BuiltKit;
import labkit.runner.ChildProcess;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.workers.Jvm.Cache;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a machine has recorded its class archive must make no difference to a run. */
@Tag("long")
class SimulationArchiveTest {

  private static String withoutArchive = "";

  /** Prints whatever depends on the identity hashes of objects that an archive can hold. */
  static final class Probe {

    public static void main(String[] arguments) {
      List<Object> shared =
          List.of(
              String.class,
              Long.class,
              Object.class,
              Thread.class,
              List.class,
              TimeUnit.SECONDS,
              TimeUnit.DAYS,
              "java",
              "",
              1,
              2L,
              List.of(),
              Optional.empty());
      List<Object> lines = new ArrayList<>();
      Simulation.prepare();
      Simulation.Outcome outcome =
          Simulation.run(
              1,
              SimulationOptions.DEFAULT,
              () -> {
                IdentityHashMap<Object, Integer> byIdentity = new IdentityHashMap<>();
                shared.forEach(it -> byIdentity.put(it, 0));
                shared.forEach(it -> lines.add(System.identityHashCode(it)));
                lines.add(byIdentity.keySet().toString());
                lines.add(new HashSet<>(shared).toString());
              });
      lines.forEach(System.out::println);
      System.out.println("failure: " + outcome.failure());
    }

    private Probe() {}
  }

  @BeforeAll
  static void probeWithoutAnArchive() throws Exception {
    withoutArchive = probe(WorkerJvm.simulationOptionsWithoutCaches());
    assertThat(withoutArchive).contains("failure: null", "class java.lang.String");
  }

  @Test
  void theRecordedArchiveIsUsableAndChangesNoHash() throws Exception {
    assumeTrue(Cache.SIM.isUpToDate(), "needs make jvm-caches");
    List<String> options = new ArrayList<>(WorkerJvm.simulationOptions());
    options.add("-Xshare:on"); // fail rather than go on without it

    assertThat(options).contains("-XX:SharedArchiveFile=" + Cache.SIM.file());
    assertThat(probe(options)).isEqualTo(withoutArchive);
  }

  @Test
  void aDamagedArchiveIsNotReplacedByTheJdks(@TempDir Path folder) throws Exception {
    Path damaged = Files.writeString(folder.resolve("sim.aot"), "damaged");

    assertThat(probe(List.of("-XX:SharedArchiveFile=" + damaged, "-Xlog:disable")))
        .isEqualTo(withoutArchive);
  }

  private static String probe(List<String> options) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("@build/jvm.args", "@build/sim.args"));
    all.addAll(options);
    Process process =
        ChildProcess.of(Jvm.command(all, BuiltKit.WITH_TESTS, Probe.class))
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
