package labkit.explain.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.simulator.hooks.StepHooks;
import org.jspecify.annotations.Nullable;

/** Finds what the recorders know about a run's objects. */
final class Heap {

  /** What is known about one object. */
  static final class Shadow {

    /** Null until a value is followed through it. */
    @Nullable Contents values;

    /**
     * The field in which it was last stored, or else its type if threads communicate through it.
     */
    @Nullable Variable variable;

    /**
     * Its own, and those of its views and of the collection that it wraps, if they are followed.
     */
    final List<ObjectHistory> histories = new ArrayList<>(0);

    // Only FIELD= needs these.
    boolean hasWatchedFields;

    /** Whether it was last used outside a constructor, after which a decoder may set its fields. */
    boolean isSettled;

    /** If it is a request or a reply, what a thread that has it in hand is doing. */
    @Nullable String rpc;
  }

  private final Shadow statics = new Shadow();

  /** A restarted server gets a copy of its Persister, so all of them count as one object. */
  private final Map<Integer, Shadow> disks = new HashMap<>();

  /** The owner is null for a static field. */
  Shadow of(@Nullable Object owner, int server) {
    Shadow shadow = find(owner, server);
    if (shadow == null) {
      shadow = new Shadow();
      if (owner != null) {
        StepHooks.setTag(owner, shadow);
      }
    }
    return shadow;
  }

  @Nullable Shadow find(@Nullable Object owner, int server) {
    if (owner == null) {
      return statics;
    }
    Shadow shadow = (Shadow) StepHooks.tagOf(owner);
    if (shadow == null && owner.getClass().getName().equals("raft.Persister")) {
      return disks.computeIfAbsent(server, _ -> new Shadow());
    }
    return shadow;
  }

  /** Makes a view, such as a sublist, share the shadow of its collection. */
  void alias(Object view, Shadow collection) {
    StepHooks.setTag(view, collection);
  }

  /** False for values that many lines share, or that have no history of their own. */
  static boolean hasIdentity(@Nullable Object object) {
    return object != null
        && !(object instanceof String
            || object instanceof Integer
            || object instanceof Long
            || object instanceof Double
            || object instanceof Boolean
            || object instanceof Enum
            || object instanceof Class
            || object instanceof Thread);
  }
}
