package labkit.messages;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/** Follows declared types as Codec does, because they determine the classes of a value's copy. */
final class DeclaredTypes {

  private DeclaredTypes() {}

  /**
   * Whether the order of a collection is part of its value. A field of type Collection may hold a
   * set on the leader and a list on the followers, so there it is not.
   */
  static boolean isOrdered(Type declared, Object collection) {
    Type raw = declared instanceof ParameterizedType generic ? generic.getRawType() : declared;
    Class<?> type =
        raw instanceof Class<?> known && Collection.class.isAssignableFrom(known)
            ? known
            : collection.getClass();
    return List.class.isAssignableFrom(type) || Deque.class.isAssignableFrom(type);
  }

  /** A type argument's upper bound; Object if there is no such argument. */
  static Type argumentOf(Type declared, int position) {
    if (!(declared instanceof ParameterizedType generic)) {
      return Object.class;
    }
    Type[] arguments = generic.getActualTypeArguments();
    Type argument = position < arguments.length ? arguments[position] : Object.class;
    return argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
  }

  static Type componentOf(Type declared, Class<?> arrayClass) {
    return switch (declared) {
      case GenericArrayType array -> array.getGenericComponentType();
      case Class<?> type when type.isArray() -> type.componentType();
      default -> arrayClass.componentType();
    };
  }
}
