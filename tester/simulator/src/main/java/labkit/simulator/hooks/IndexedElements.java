package labkit.simulator.hooks;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The race detector's access histories (<em>variables</em>) for the elements of an array or list.
 * Elements share one variable until they are accessed individually, because most byte arrays are
 * only used as a whole.
 */
final class IndexedElements {

  private static final int PAGE_SIZE = 16;
  private static final VariableState[][] NO_PAGES = {};

  /** The variable for all elements that are not in {@link #pages}. */
  private @Nullable VariableState shared;

  /** Individually accessed elements, stored sparsely. */
  private @Nullable VariableState[] @Nullable [] pages = NO_PAGES;

  VariableState shared() {
    if (shared == null) {
      shared = new VariableState();
    }
    return shared;
  }

  /** One element's variable, which starts as a copy of the shared one. */
  VariableState element(int index) {
    int pageIndex = index / PAGE_SIZE;
    if (pageIndex >= pages.length) {
      pages = Arrays.copyOf(pages, Math.max(pageIndex + 1, 2 * pages.length));
    }
    @Nullable VariableState[] page = pages[pageIndex];
    if (page == null) {
      page = new VariableState[PAGE_SIZE];
      pages[pageIndex] = page;
    }
    VariableState found = page[index % PAGE_SIZE];
    if (found == null) {
      found = shared == null ? new VariableState() : shared.copy();
      page[index % PAGE_SIZE] = found;
    }
    return found;
  }

  /** Records an access to every element of {@code container} from one code location. */
  void accessAll(Access.Kind kind, ThreadState thread, int siteId, @Nullable Object container) {
    shared().access(kind, thread, siteId, container, VariableState.NO_INDEX);
    for (int pageIndex = 0; pageIndex < pages.length; pageIndex++) {
      @Nullable VariableState[] page = pages[pageIndex];
      for (int i = 0; page != null && i < PAGE_SIZE; i++) {
        VariableState element = page[i];
        if (element != null) {
          element.access(kind, thread, siteId, container, pageIndex * PAGE_SIZE + i);
        }
      }
    }
    if (kind == Access.Kind.WRITE) {
      pages = NO_PAGES; // all elements share one history again
    }
  }
}
