package codec.json;

import codec.json.RegisteredTypes.Registered;
import com.google.gson.TypeAdapter;
import org.jspecify.annotations.Nullable;

/**
 * The cached information about one class. It is kept in a ClassValue rather than a hash map,
 * because in a simulation every class has the same identity hash code.
 *
 * <p>Threading: thread-safe. If two threads analyze a class at once, their results are equivalent.
 */
final class KnownType {

  private static final ClassValue<KnownType> CACHE =
      new ClassValue<>() {
        @Override
        protected KnownType computeValue(Class<?> type) {
          return new KnownType();
        }
      };

  /** Null until the class is analyzed. */
  volatile @Nullable TypeAdapter<Object> adapter;

  /** Null unless the class has been registered. */
  volatile @Nullable Registered registered;

  /** Whether the registration applies to every server in this process. See {@link PerServer}. */
  volatile boolean isRegisteredEverywhere;

  private KnownType() {}

  static KnownType of(Class<?> type) {
    return CACHE.get(type);
  }
}
