package labkit.sandbox;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.RequiredTools;
import labkit.files.FileTree;
import labkit.sandbox.SandboxedProgram.Result;
import labkit.solution.VerifierCommand;
import org.junit.jupiter.api.Assumptions;

/** Opens sandboxes for tests, and skips a test if this machine lacks the isolation level. */
public final class Sandboxes {

  private static final Result ACCEPTED = new Result(0, "");

  private Sandboxes() {}

  public static Sandbox openOrSkip(Isolation isolation) throws IOException {
    try {
      return Sandbox.open(isolation);
    } catch (MachineException e) {
      if (isolation == Isolation.BOX) { // the other levels need root rather than a tool
        RequiredTools.requireOnLinux(false, "the sandbox does not work: " + e.getMessage());
      }
      Assumptions.abort("skipping sandbox test: " + e.getMessage());
      throw new IllegalStateException(e);
    }
  }

  /** Its compiler only writes an empty class for each package, and its verifier refuses nothing. */
  public static Sandbox acceptingEverything() throws IOException {
    return withTools((command, sources) -> {
      int option = command.indexOf("-d");
      if (option >= 0) {
        writeEmptyClasses(sources, Path.of(command.get(option + 1)));
      }
      return isVerifier(command) ? ACCEPTED : new Result(0, "");
    });
  }

  /** Its compiler writes this many empty files, whatever the sources. */
  public static Sandbox writingClassFiles(int count) throws IOException {
    return withTools((command, _) -> {
      for (int i = 0; i < count; i++) {
        Files.createFile(Path.of(command.get(command.indexOf("-d") + 1), "C" + i + ".class"));
      }
      return new Result(0, "");
    });
  }

  /** Compiles in this JVM, and its verifier refuses nothing. */
  public static Sandbox withoutVerifier() throws IOException {
    Tools real = new InProcessTools(_ -> {});
    return withTools((command, path) -> isVerifier(command) ? ACCEPTED : real.run(command, path));
  }

  /** Its tools have no result, as if the machine kept killing them. */
  public static Sandbox withDyingTools() throws IOException {
    return withTools((_, _) -> {
      throw new InconclusiveException("compiling the submission", "Java keeps dying");
    });
  }

  /** Its compiler fails with this output. */
  public static Sandbox rejectingWith(String output) throws IOException {
    return withTools((_, _) -> new Result(1, output));
  }

  private static Sandbox withTools(Tools tools) throws IOException {
    return new Sandbox.None(Optional.of(tools));
  }

  private static boolean isVerifier(List<String> command) {
    return command.getFirst().equals(VerifierCommand.class.getName());
  }

  private static void writeEmptyClasses(Path sources, Path classes) throws IOException {
    for (Path file : FileTree.files(sources)) {
      String name = sources.relativize(file).getName(0) + "/Empty";
      Files.write(
          FileTree.withParents(classes.resolve(name + ".class")),
          ClassFile.of().build(ClassDesc.ofInternalName(name), _ -> {}));
    }
  }
}
