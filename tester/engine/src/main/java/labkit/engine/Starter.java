package labkit.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.sandbox.ProcessLimits;
import labkit.sandbox.Sandbox;
import labkit.workers.Jit;
import labkit.workers.Jvm;

/** Starts a worker's process, with stderr redirected to stdout. It then waits for its setup. */
public interface Starter {

  Process start(Sandbox sandbox, Program program, Jit jit) throws IOException;

  /** Starts it in the sandbox, where it may write only to the given folders. */
  static Process inSandbox(Sandbox sandbox, Program program, Jit jit, List<Path> writable)
      throws IOException {
    List<String> command =
        sandbox.wrapCommand(
            program.command(jit),
            writable,
            Program.foldersOf(program.classPath()),
            ProcessLimits.forWorker(program.jvm().heapMb()));
    return Sandbox.start(Jvm.processBuilder(command).redirectErrorStream(true));
  }
}
