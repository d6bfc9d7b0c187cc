package labkit.cluster.requirements;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import labkit.Requirement;

/** A requirement that is at stake in two circumstances at once, in the order of their constants. */
public record Cell(Requirement requirement, Circumstance first, Circumstance second) {
  /** The system property that makes a worker report the cells that its runs reach. */
  public static final String PROPERTY = "labkit.cells";

  /** A cell for each pair of these circumstances. */
  public static List<Cell> allOf(Requirement requirement, Set<Circumstance> circumstances) {
    List<Cell> cells = new ArrayList<>();
    for (Circumstance first : circumstances) {
      for (Circumstance second : circumstances) {
        if (first.aspect.compareTo(second.aspect) < 0) {
          cells.add(new Cell(requirement, first, second));
        }
      }
    }
    return cells;
  }

  public boolean has(Circumstance circumstance) {
    return first == circumstance || second == circumstance;
  }

  @Override
  public String toString() {
    return requirement + " " + first + " " + second;
  }
}
