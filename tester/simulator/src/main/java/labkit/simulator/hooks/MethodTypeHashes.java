package labkit.simulator.hooks;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Keeps the linking of lambdas quick. In a simulating JVM, nearly every class has the identity hash
 * 1, so the JDK's table of method types would be searched entry by entry. Hashing them by their
 * classes' names changes no run, because the table's order is never visible.
 */
public final class MethodTypeHashes {

  private static volatile boolean usesNames;

  private MethodTypeHashes() {}

  /** The hook in {@link MethodType#hashCode}. Zero leaves it to the JDK. */
  public static int hashOfMethodType(MethodType type) {
    if (!usesNames) {
      return 0;
    }
    int hash = type.returnType().getName().hashCode();
    for (int i = 0; i < type.parameterCount(); i++) {
      hash = 31 * hash + type.parameterType(i).getName().hashCode();
    }
    return hash == 0 ? 1 : hash;
  }

  /**
   * Rehashes the table. Call this before other threads start, once the hook is in place and {@code
   * java.lang.invoke} is open to this class.
   */
  public static void install() {
    Set<Object> table;
    try {
      Field field = MethodType.class.getDeclaredField("internTable");
      field.setAccessible(true);
      @SuppressWarnings("unchecked") // it only gets its own elements back
      Set<Object> value = (Set<Object>) field.get(null);
      table = value;
    } catch (ReflectiveOperationException | ClassCastException _) {
      return; // on another JDK, linking is only slower
    }
    // The JDK compares method types by identity, so none may be lost, or looked up meanwhile. The
    // first pass links the table's own code, which can add some.
    table.addAll(new ArrayList<>(table));
    List<Object> types = new ArrayList<>(table);
    table.clear();
    usesNames = true;
    table.addAll(types);
  }
}
