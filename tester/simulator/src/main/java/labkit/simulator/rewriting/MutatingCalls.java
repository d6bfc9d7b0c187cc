package labkit.simulator.rewriting;

import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Knows which operands of a JDK call may be different afterward. Naming too many is harmless. */
public final class MutatingCalls {

  public static final int RECEIVER = -1;

  /** The mutators of thread-safe collections, which the race detector need not know. */
  private static final Set<String> THREAD_SAFE_MUTATORS =
      CollectionMethods.setOfWords(
          "take takeFirst takeLast transfer tryTransfer addIfAbsent addAllAbsent addElement"
              + " insertElementAt removeElement removeElementAt removeAllElements setElementAt"
              + " setSize");

  /** The methods of Arrays and Collections that change their first argument. */
  private static final Set<String> STATIC_MUTATORS =
      CollectionMethods.setOfWords(
          "fill setAll sort parallelSort parallelSetAll parallelPrefix addAll copy replaceAll"
              + " reverse rotate shuffle swap");

  private static final Pattern ATOMIC_UPDATE =
      Pattern.compile("(set|lazySet|add|increment|decrement|accumulate|reset).*|.*(And|Then).*");

  private MutatingCalls() {}

  /** The indexes of the arguments that the call may change, and perhaps {@link #RECEIVER}. */
  public static List<Integer> changedOperands(ClassLoader loader, ClassDesc type, String method) {
    String owner =
        new ClassFiles(loader)
            .ancestors(type).stream().filter(it -> it.startsWith("java/")).findFirst().orElse("");
    if (owner.equals("java/lang/System")) {
      return method.equals("arraycopy") ? List.of(2) : List.of();
    }
    if (owner.equals("java/util/Arrays") || owner.equals("java/util/Collections")) {
      return STATIC_MUTATORS.contains(method) ? List.of(0) : List.of();
    }
    boolean isHandle = owner.equals("java/lang/invoke/VarHandle") || owner.endsWith("FieldUpdater");
    if (isHandle || owner.startsWith("java/util/concurrent/atomic/")) {
      return ATOMIC_UPDATE.matcher(method).matches() ? List.of(isHandle ? 0 : RECEIVER) : List.of();
    }
    if (!CollectionMethods.isCollectionCall(owner, method)
        && !owner.matches("java/util/concurrent/.*(Queue|Deque|List|Set)|java/lang/StringBuffer")) {
      return List.of();
    }
    if (method.equals("drainTo")) {
      return List.of(RECEIVER, 0);
    }
    return switch (CollectionMethods.effect(owner, method)) {
      case REPLACES_ELEMENT,
          ADDS_OR_REPLACES,
          MAY_ADD_OR_REMOVE,
          CHANGES_STRUCTURE,
          SETS_ENTRY_VALUE ->
          List.of(RECEIVER);
      case READS_ALL, READS_NEXT, READS_STRUCTURE, READS_ELEMENT, NONE ->
          THREAD_SAFE_MUTATORS.contains(method) ? List.of(RECEIVER) : List.of();
    };
  }
}
