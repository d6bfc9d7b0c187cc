package labkit.simulator.rewriting;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.util.HashSet;
import java.util.Set;

/**
 * Lets a coverage tool add probes to classes before they are rewritten, without changing a run.
 *
 * <p>A probe is a plain array store, which no hook sees unless races are being detected. But the
 * tool also rearranges jumps, and each backward jump takes virtual time. So the original ones are
 * first marked with a {@code nop}, and {@link InstructionRewriter} goes by those marks.
 */
public final class CoverageProbes {

  public interface Tool {
    /** Returns {@code marked} with probes, which must count for {@code original}. */
    byte[] addProbes(byte[] original, byte[] marked);
  }

  private static volatile Set<String> covered = Set.of();
  private static volatile Tool tool = (_, marked) -> marked;

  private CoverageProbes() {}

  /** Call this before any of the classes, given by their internal names, is loaded. */
  public static void install(Set<String> classes, Tool newTool) {
    tool = newTool;
    covered = Set.copyOf(classes);
  }

  static boolean covers(String internalName) {
    return covered.contains(internalName);
  }

  static byte[] add(byte[] original, ClassFile parser) {
    byte[] marked =
        parser.transformClass(
            parser.parse(original),
            ClassTransform.transformingMethodBodies(CodeTransform.ofStateful(BackEdgeMarker::new)));
    return tool.addProbes(original, marked);
  }

  private static final class BackEdgeMarker implements CodeTransform {
    private final Set<Label> seenLabels = new HashSet<>();

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof LabelTarget target) {
        seenLabels.add(target.label());
      } else if (element instanceof BranchInstruction jump && seenLabels.contains(jump.target())) {
        code.nop();
      }
      code.with(element);
    }
  }
}
