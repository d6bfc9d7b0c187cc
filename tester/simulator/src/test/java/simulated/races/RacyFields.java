package simulated.races;

import static simulated.races.Both.program;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import simulated.Threads.Code;
import simulated.races.Both.Box;

/** Programs that race on fields and array elements. */
public final class RacyFields {

  private static int shared;

  private int x;
  private long wide;
  private boolean isDone;
  private Object reference;
  private String lazy;
  private volatile boolean isReady;
  private volatile int[] volatileArray = new int[2];
  private final int[] elements = new int[3];

  public Map<String, Code> fields() {
    class Above {
      int y;
    }
    class Below extends Above {}
    Below below = new Below();
    List<Box> boxes = List.of(new Box(1));
    return Map.ofEntries(
        program("twoWrites", () -> x = 1, () -> x = 2),
        program("increments", () -> x++, () -> x++),
        program("longField", () -> wide = 1L << 40, () -> consume(wide)),
        program("staticField", () -> shared++, () -> shared++),
        program("fieldOfSuperclass", () -> below.y = 1, () -> below.y = 2),
        program(
            "listOfBoxes", () -> boxes.getFirst().value++, () -> consume(boxes.getFirst().value)));
  }

  public Map<String, Code> arrays() {
    int[][] table = new int[2][2];
    int[] from = new int[4];
    long[] all = new long[4];
    return Map.ofEntries(
        program("elementOfArray", () -> elements[1] = 1, () -> elements[1]++),
        program(
            "elementOfVolatileArray", () -> volatileArray[0] = 1, () -> consume(volatileArray[0])),
        program("elementOfTwoDimensions", () -> table[1][1] = 1, () -> consume(table[1][1])),
        program("arraycopy", () -> from[2] = 1, () -> System.arraycopy(from, 1, new int[4], 0, 3)),
        program("arrayClone", () -> from[2] = 1, () -> consume(from.clone().length)),
        program("arrayFill", () -> Arrays.fill(all, 1), () -> consume(all[3])),
        program("captured", () -> from[0]++, () -> from[0]++));
  }

  public void writeAndRead() throws Exception {
    Both.run(() -> x = 1, () -> Both.letTimePass());
    Both.run(() -> x = 2, () -> consume(x));
  }

  public void flagInLoop() throws Exception {
    Both.run(
        () -> isDone = true,
        () -> {
          while (!isDone) {
            Thread.sleep(1);
          }
        });
  }

  public void lazyInitialization() throws Exception {
    Both.run(() -> {
      if (lazy == null) {
        lazy = "made";
      }
    });
  }

  public void doubleChecked() throws Exception {
    Code initializes =
        () -> {
          if (reference == null) {
            synchronized (this) {
              if (reference == null) {
                reference = new Box(1);
              }
            }
          }
          consume(((Box) reference).value);
        };
    Both.staggered(initializes, initializes);
  }

  public void unsafePublication() throws Exception {
    Both.staggered(
        () -> reference = new Box(1),
        () -> {
          if (reference instanceof Box box) {
            consume(box.value);
          }
        });
  }

  public void writeAfterPublication() throws Exception {
    Both.run(
        () -> {
          isReady = true;
          x = 1;
        },
        () -> {
          while (!isReady) {
            Thread.sleep(1);
          }
          x++;
        });
  }

  private static void consume(Object value) {
    if (value == null) {
      throw new IllegalStateException();
    }
  }
}
