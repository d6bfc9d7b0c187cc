package ownlab;

import java.io.IOException;
import java.nio.file.Path;
import labkit.runner.ShellCommand;

/** A copy of this repository, in which a test adds a lab as an instructor would. */
public record KitCopy(Path folder) {

  private static final String SOURCES =
      ".mvn CHANGELOG.md LICENSE Makefile README.md build docs lab mvnw pom.xml scripts src tester";
  private static final String BUILT =
      "target/kit.* target/*.jar* target/modules/*/classes $(ls -d target/grader/test* target/*.aot target/simulated.classes 2>/dev/null)";

  /** Otherwise a new contract makes Maven compile every module again. */
  private static final String ONLY_CHANGED_FILES =
      "export MAVEN_OPTS=\"$MAVEN_OPTS -Dmaven.compiler.useIncrementalCompilation=false\"; ";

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

  public ShellCommand.Result run(String command) throws IOException, InterruptedException {
    return ShellCommand.runIn(folder, ONLY_CHANGED_FILES + command);
  }
}
