package ownlab;

import handout.BorrowedCaches;
import java.io.IOException;
import java.nio.file.Path;
import labkit.KitJar;
import labkit.runner.ShellCommand;

/** A copy of this repository, in which a test adds a lab as an instructor would. */
public record KitCopy(Path folder) {

  private static final String SOURCES =
      ".mvn CHANGELOG.md LICENSE Makefile README.md build docs lab mvnw pom.xml scripts src tester";
  private static final String BUILT =
      "target/kit.* target/*.jar* target/modules/*/classes $(ls -d target/grader/test* target/*.aot target/simulated.classes 2>/dev/null)";

  /** Options for a handout's Maven, whose optimizing JIT compiler would double its CPU time. */
  public static final String BRIEF_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  /** Without the property, a new contract makes Maven compile every module again. */
  private static final String MAVEN_OPTIONS =
      "export MAVEN_OPTS=\"$MAVEN_OPTS %s -Dmaven.compiler.useIncrementalCompilation=false\"; "
          .formatted(BRIEF_JVM);

  /** Copies the sources, the built kit and its JVM caches, which need the files' exact times. */
  public static KitCopy create(Path folder) throws IOException, InterruptedException {
    return copyOf(Path.of("").toAbsolutePath(), folder);
  }

  public static KitCopy copyOf(Path kit, Path folder) throws IOException, InterruptedException {
    ShellCommand.Result copied =
        ShellCommand.runIn(
            kit,
            "tar --format=pax -cf - %s %s | tar -xf - -C '%s'".formatted(SOURCES, BUILT, folder));
    if (copied.status() != 0) {
      throw new IOException("cannot copy the kit: " + copied.text());
    }
    return new KitCopy(folder);
  }

  /** Keeps using the copied JVM caches after a build that has only added contracts or scripts. */
  public void keepJvmCaches() throws IOException {
    BorrowedCaches.adopt(folder.resolve(KitJar.path()), KitJar.path());
  }

  public ShellCommand.Result run(String command) throws IOException, InterruptedException {
    return ShellCommand.runIn(folder, MAVEN_OPTIONS + command);
  }
}
