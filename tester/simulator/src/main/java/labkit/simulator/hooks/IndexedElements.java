package labkit.simulator.hooks;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The elements of an array or a list, by index. Those that were never used individually share one
 * variable: most byte arrays are only used as a whole.
 */
final class IndexedElements {

  private static final int PAGE = 16;
  private static final VariableState[][] NO_PAGES = {};

  /** The variable of all elements that are not in the pages. */
  private @Nullable VariableState rest;

  /** The elements that were used individually; a long array has few. */
  private @Nullable VariableState[] @Nullable [] pages = NO_PAGES;

  VariableState rest() {
    if (rest == null) {
      rest = new VariableState();
    }
    return rest;
  }

  /**
   * The variable of one element. When it is first used individually, it gets the history of the
   * shared one.
   */
  VariableState element(int index) {
    int number = index / PAGE;
    if (number >= pages.length) {
      pages = Arrays.copyOf(pages, Math.max(number + 1, 2 * pages.length));
    }
    @Nullable VariableState[] page = pages[number];
    if (page == null) {
      page = new VariableState[PAGE];
      pages[number] = page;
    }
    VariableState found = page[index % PAGE];
    if (found == null) {
      found = rest == null ? new VariableState() : rest.copy();
      page[index % PAGE] = found;
    }
    return found;
  }

  /** The running thread reads or writes all elements. */
  void all(Access.Kind kind, ThreadState thread, int site, @Nullable Object owner) {
    rest().access(kind, thread, site, owner, -1);
    for (int number = 0; number < pages.length; number++) {
      @Nullable VariableState[] page = pages[number];
      for (int i = 0; page != null && i < PAGE; i++) {
        VariableState element = page[i];
        if (element != null) {
          element.access(kind, thread, site, owner, number * PAGE + i);
        }
      }
    }
    if (kind == Access.Kind.WRITE) {
      pages = NO_PAGES; // all have the same history again
    }
  }
}
