package labkit.mutation;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.stream.IntStream;
import labkit.workers.WorkerMain;

/**
 * Selects one of the mutants that are compiled into a solution, and records which mutants a run
 * <em>triggers</em>: those that would have skipped a statement or changed a value.
 *
 * <p>The parent and its workers share this state through a memory-mapped file, which holds the
 * selected ID followed by one flag per mutant. The parent uses it only between runs. The mutated
 * code calls the static methods.
 */
public final class MutantSwitch {

  /** Selects the unchanged solution. */
  public static final int NONE = -1;

  private static final int MAX_MUTANTS = 1 << 13;
  private static final int FLAGS_OFFSET = Integer.BYTES;

  private static ByteBuffer installed = ByteBuffer.allocate(0);

  private final ByteBuffer state;

  public MutantSwitch(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
      state = channel.map(FileChannel.MapMode.READ_WRITE, 0, FLAGS_OFFSET + MAX_MUTANTS);
    }
  }

  /** Runs a worker. The only argument is the shared file. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    new MutantSwitch(Path.of(arguments[0])).install();
    WorkerMain.main(new String[0]);
  }

  /** Makes this switch control the mutated code in this process. */
  public void install() {
    installed = state;
  }

  /** Selects the mutant for the next run, and forgets which mutants were triggered. */
  public void select(int id) {
    state.putInt(0, id).put(FLAGS_OFFSET, new byte[MAX_MUTANTS]);
  }

  public BitSet triggered() {
    BitSet ids = new BitSet();
    IntStream.range(0, MAX_MUTANTS)
        .filter(id -> state.get(FLAGS_OFFSET + id) != 0)
        .forEach(ids::set);
    return ids;
  }

  /** Records that a mutant would make a difference now, and returns whether it is selected. */
  public static boolean trigger(int id) {
    installed.put(FLAGS_OFFSET + id, (byte) 1);
    return installed.getInt(0) == id;
  }

  public static boolean choose(int id, boolean mutated, boolean original) {
    return mutated != original && trigger(id) ? mutated : original;
  }

  public static int choose(int id, int mutated, int original) {
    return mutated != original && trigger(id) ? mutated : original;
  }

  /** Compares two numbers. If they are equal, the mutant returns {@code tieBreak} instead of 0. */
  public static int compare(int id, int tieBreak, double left, double right) {
    return left == right ? choose(id, tieBreak, 0) : Double.compare(left, right);
  }

  /** The smaller number. Each of the two mutants always returns its own argument. */
  public static int min(int leftId, int rightId, int left, int right) {
    return left < right ? choose(rightId, right, left) : choose(leftId, left, right);
  }

  /** Like {@link #min}, for the larger number. */
  public static int max(int leftId, int rightId, int left, int right) {
    return left > right ? choose(rightId, right, left) : choose(leftId, left, right);
  }
}
