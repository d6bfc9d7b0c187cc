package labkit.workers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.usercode.CodeOrigin;
import labkit.workers.Jvm.Cache;

/**
 * The class archive of the JVMs that simulate, which spares them parsing and verifying classes.
 *
 * <p>An archive stores the identity hashes of some classes. Those in the JDK's own archive differ
 * from build to build, and can change a run. This one is written with the flags of build/sim.args,
 * so every hash is 1, just as it is without an archive. A JVM that cannot use it uses none.
 */
public final class SimulationArchive {

  public static final String NONE = "-Xshare:off";

  /** Indexes into constant pools, which are wrong for the classes that the agent has rewritten. */
  private static final String RESOLVED_CONSTANTS = "@cp ";

  private SimulationArchive() {}

  /** The JVM options that select this archive, or no archive until it has been recorded. */
  public static List<String> options() {
    return options(Cache.SIM.options());
  }

  public static List<String> options(List<String> archive) {
    return archive.isEmpty()
        ? List.of(NONE)
        // build/sim.args would report an unusable archive as an error
        : Stream.concat(archive.stream(), Stream.of("-Xlog:aot*=off,cds*=off:stderr")).toList();
  }

  /** The options that make a worker list the classes that it loads. */
  public static List<String> trainingOptions(Path classList) {
    return List.of("-XX:DumpLoadedClassList=" + classList);
  }

  /** Adds the kit's classes that training has not reached, and drops what cannot be archived. */
  public static void completeClassList(Path classList) throws IOException {
    List<String> loaded = Files.readAllLines(classList);
    Stream<String> unsimulated =
        WorkerPreloader.classNames().stream()
            .filter(name -> CodeOrigin.ofInternalName(name) == CodeOrigin.KIT);
    Files.write(
        classList,
        Stream.concat(loaded.stream().filter(it -> !it.startsWith(RESOLVED_CONSTANTS)), unsimulated)
            .toList());
  }

  /** The command that archives the listed classes. The JVM refuses to do so with an agent. */
  public static List<String> dumpCommand(Path classList, Path archive) throws IOException {
    List<String> options = new ArrayList<>(List.of("@" + KitJar.HOME.buildFile("jvm.args")));
    Files.readAllLines(KitJar.HOME.buildFile("sim.args")).stream()
        .filter(line -> line.startsWith("-") && !line.startsWith("-javaagent"))
        .forEach(options::add);
    // An archive needs the modules and the boot class path that the agent would have added.
    options.add("--add-modules=java.instrument");
    options.add("-Xbootclasspath/a:" + KitJar.path().resolveSibling("hooks.jar"));
    options.add("-XX:SharedClassListFile=" + classList);
    options.add("-XX:SharedArchiveFile=" + archive);
    return Jvm.command(options, List.of("-cp", Jvm.classPath(KitJar.classPath()), "-Xshare:dump"));
  }
}
