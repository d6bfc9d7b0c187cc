package bench;

import java.util.Collection;
import java.util.Locale;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * {@code make kit-bench}: measures RPCs, the codec and Put latency for
 * docs/contributors/performance.md.
 */
public final class Main {

  private static final int NO_SNAPSHOTS = -1;
  private static final int SNAPSHOT_THRESHOLD = 1000;

  private Main() {}

  public static void main(String[] args) throws Throwable {
    printMicrobenchmarks();
    printPutLatency();
    printLatencyGrowth();
    Runtime.getRuntime().halt(0);
  }

  private static void printMicrobenchmarks() throws Exception {
    Options options =
        new OptionsBuilder()
            .include("bench\\.(Rpc|Codec)Benchmark")
            .forks(1)
            .warmupIterations(5)
            .warmupTime(TimeValue.seconds(1))
            .measurementIterations(5)
            .measurementTime(TimeValue.seconds(1))
            .verbosity(VerboseMode.SILENT)
            .build();
    Collection<RunResult> results = new Runner(options).run();
    printLine("| what | measured | +- | unit |");
    printLine("| --- | ---: | ---: | --- |");
    for (RunResult result : results) {
      String callers = result.getParams().getParam("callers");
      printLine(
          "| %s | %,.1f | %,.1f | %s |",
          result.getParams().getBenchmark().replace("bench.", "")
              + (callers == null
                  ? ""
                  : ", " + callers + (callers.equals("1") ? " caller" : " callers")),
          result.getPrimaryResult().getScore(),
          result.getPrimaryResult().getScoreError(),
          result.getPrimaryResult().getScoreUnit());
    }
    printLine("");
  }

  private static void printPutLatency() throws Throwable {
    printLine("| a Put as in | servers | us | two bare round trips, us | ratio |");
    printLine("| --- | ---: | ---: | ---: | ---: |");
    for (int servers : new int[] {3, 5}) {
      print(OperationBenchmark.measure("TestSpeed4B", servers, NO_SNAPSHOTS));
      print(OperationBenchmark.measure("TestSpeed4C", servers, SNAPSHOT_THRESHOLD));
    }
    printLine("");
  }

  private static void print(OperationBenchmark.Result result) {
    printLine(
        "| %s | %d | %.1f | %.1f | %.2f |",
        result.title(),
        result.servers(),
        result.operationUs(),
        result.baselineUs(),
        result.operationUs() / result.baselineUs());
  }

  private static void printLatencyGrowth() throws Throwable {
    double[] blocks = OperationBenchmark.measureGrowth(3);
    printLine("| Puts since the start, no snapshots | us for each |");
    printLine("| --- | ---: |");
    for (int i = 0; i < blocks.length; i++) {
      printLine("| %,d to %,d | %.1f |", i * 1000, (i + 1) * 1000, blocks[i]);
    }
  }

  private static void printLine(String format, Object... args) {
    System.out.println(String.format(Locale.ROOT, format, args));
  }
}
