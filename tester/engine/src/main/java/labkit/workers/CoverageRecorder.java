package labkit.workers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import labkit.files.AtomicFile;
import labkit.files.FileTree;
import labkit.simulator.Simulation;
import labkit.simulator.rewriting.CoverageProbes;
import labkit.usercode.ClassList;
import org.apache.commons.io.function.Uncheck;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.data.ExecutionDataWriter;
import org.jacoco.core.instr.Instrumenter;
import org.jacoco.core.internal.data.CRC64;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Records with JaCoCo which of the solution's code a worker's simulated runs reach. */
public final class CoverageRecorder {

  private static final String FOLDER_PROPERTY = "labkit.coverage";

  /** Null if nothing is recorded, as in real time. The probes would race, too. */
  private static final @Nullable String FOLDER =
      Simulation.isAvailable() && Simulation.raceDetectionOffReason().isPresent()
          ? System.getProperty(FOLDER_PROPERTY)
          : null;

  private CoverageRecorder() {}

  /** The JVM option that makes each worker write its data to a file in this folder. */
  public static String optionFor(Path folder) {
    return "-D%s=%s".formatted(FOLDER_PROPERTY, folder.toAbsolutePath());
  }

  /** Call this before any of the solution's classes is loaded. */
  static void start() {
    if (FOLDER != null) {
      CoverageProbes.install(Set.copyOf(ClassList.SOLUTION.read()), Probes::addTo);
    }
  }

  /** Call this after each task, since a worker may be killed during the next. */
  static void save() {
    if (FOLDER != null) {
      Uncheck.run(() -> Probes.write(Path.of(FOLDER, ProcessHandle.current().pid() + ".exec")));
    }
  }

  /** Apart, so that a worker loads JaCoCo only if it records. */
  public static final class Probes {
    private static final ExecutionDataStore STORE = new ExecutionDataStore();

    private Probes() {}

    /** An instrumented class calls this once. */
    public static synchronized boolean[] of(long classId, String name, int count) {
      return STORE.get(classId, name, count).getProbes();
    }

    /**
     * A class's ID is a checksum of its file. The hooks of a failure's rerun change that, so the
     * report ignores what such a rerun reaches.
     */
    private static byte[] addTo(byte[] original, byte[] marked) {
      long classId = CRC64.classId(original);
      Instrumenter jacoco =
          new Instrumenter((_, name, count, code) -> callOf(classId, name, count, code));
      return Uncheck.get(() -> jacoco.instrument(marked, "the solution"));
    }

    /** Returns the stack size that the call needs. */
    private static int callOf(long classId, String name, int count, MethodVisitor code) {
      code.visitLdcInsn(classId);
      code.visitLdcInsn(name);
      code.visitLdcInsn(count);
      code.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          Type.getInternalName(Probes.class),
          "of",
          "(JLjava/lang/String;I)[Z",
          /* isInterface= */ false);
      return 4;
    }

    private static synchronized void write(Path file) throws IOException {
      AtomicFile.write(
          FileTree.withParents(file), out -> STORE.accept(new ExecutionDataWriter(out)));
    }
  }
}
