package ownlab;

import java.io.IOException;
import java.nio.file.Path;
import labkit.runner.TypedCommand;

/** A copy of this repository, in which a test adds a lab as an instructor would. */
public record KitCopy(Path folder) {

  /** Copies the sources, and what the first build has found out about this machine. */
  public static KitCopy in(Path folder) throws IOException, InterruptedException {
    String command =
        """
        cp -R LICENSE Makefile README.md build docs lab pom.xml scripts src tester '%1$s'
        mkdir '%1$s/target'
        for file in env.mk solution.jars; do
          [ ! -e target/$file ] || cp -p target/$file '%1$s/target'
        done
        """
            .formatted(folder);
    String errors = TypedCommand.run(command).text();
    if (!errors.isEmpty()) {
      throw new IOException("cannot copy the kit: " + errors);
    }
    return new KitCopy(folder);
  }

  public TypedCommand.Printed run(String command) throws IOException, InterruptedException {
    return TypedCommand.run("cd '%s' && %s".formatted(folder, command));
  }
}
