package mr;

import java.util.List;

/**
 * The computation that a job performs, such as counting words. The tests supply their own.
 *
 * <p>Both functions are deterministic: the same arguments always give the same result. This makes
 * it safe to rerun a task on another worker.
 */
public interface Application {

  /** Called once for each input file. Keys never contain a newline. */
  List<KeyValue> map(String file, String contents);

  /**
   * Called once for each key.
   *
   * @param values the values of all pairs with this key, in any order
   */
  String reduce(String key, List<String> values);
}
