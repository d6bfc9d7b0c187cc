package labkit.solution;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.ProjectLayout;
import labkit.files.CacheFolder;
import labkit.files.Sha256;
import labkit.files.SourceText;

/**
 * The dependencies that a student has added to a handout's pom.xml. Maven runs only if there are
 * any, and only after the pom has changed.
 */
final class PomLibraries {

  private PomLibraries() {}

  /** If Maven fails, prints a note and returns nothing, since most tests need no library. */
  static List<Path> of(ProjectLayout project) {
    Path pom = project.root().resolve("pom.xml");
    if (!KitJar.isInHandout() || !Files.isRegularFile(pom)) {
      return List.of();
    }
    String text = SourceText.of(pom).text();
    if (!text.replaceAll("(?s)<!--.*?-->", "").contains("<dependency>")) {
      return List.of();
    }
    Path folder = project.target().resolve("maven-libraries");
    // An update of the parent pom may change the versions that Maven picks.
    String parent = SourceText.of(project.buildFile("pom.xml")).text();
    Path list = folder.resolve(Build.cacheKey(new Sha256().add(text + parent)));
    Path log = folder.resolve("maven.log");
    try {
      if (read(list).isEmpty()) {
        System.err.println("Fetching the dependencies in pom.xml...");
        Files.createDirectories(folder);
        Files.deleteIfExists(list);
        runMaven(list, log);
      }
    } catch (IOException e) {
      CacheFolder.write(log, e.toString());
    }
    Optional<List<Path>> jars = read(list);
    if (jars.isEmpty()) {
      System.err.println("note: Maven could not fetch the dependencies in pom.xml; see " + log);
    }
    return jars.orElse(List.of()).stream()
        .filter(jar -> Files.notExists(project.lib().resolve(jar.getFileName())))
        .toList();
  }

  /** Empty if the list or one of its jars is missing. */
  private static Optional<List<Path>> read(Path list) {
    return CacheFolder.read(list)
        .map(text ->
            Stream.of(text.strip().split(File.pathSeparator))
                .filter(name -> name.endsWith(".jar"))
                .map(Path::of)
                .toList())
        .filter(jars -> jars.stream().allMatch(Files::exists));
  }

  private static void runMaven(Path list, Path log) throws IOException {
    List<String> command =
        new ArrayList<>(
            File.separatorChar != '/' ? List.of("mvn.cmd") : List.of("sh", "build/maven"));
    command.addAll(
        List.of(
            "-B",
            "dependency:build-classpath",
            "-DexcludeGroupIds=raftlab",
            "-Dmdep.outputFile=" + list));
    ProcessBuilder maven = new ProcessBuilder(command);
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try {
      maven.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while Maven was running");
    }
  }
}
