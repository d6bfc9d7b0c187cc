package labkit.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.sandbox.SandboxedProgram.Result;

/** Runs the programs that prepare a submission, such as the compiler, without starting a JVM. */
interface Tools {

  /** Takes a main class and its arguments, and a prefix to remove from paths in its output. */
  Result run(List<String> command, Path strippedPath) throws IOException;
}
