package codec.json;

import com.google.gson.TypeAdapter;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Builds the {@link StructAdapter} for a record or class by reflection. */
final class Structs {

  private static final MethodType GETTER = MethodType.methodType(Object.class, Object.class);
  private static final MethodType SETTER =
      MethodType.methodType(void.class, Object.class, Object.class);
  private static final MethodType NO_ARG_CONSTRUCTOR = MethodType.methodType(Object.class);
  private static final MethodType CANONICAL_CONSTRUCTOR =
      MethodType.methodType(Object.class, Object[].class);

  private Structs() {}

  /** Uses the record's components and canonical constructor. */
  static StructAdapter ofRecord(Class<?> type, TypeAnalyzer analyzer) {
    try {
      RecordComponent[] components = type.getRecordComponents();
      List<StructAdapter.Property> properties = new ArrayList<>();
      for (RecordComponent component : components) {
        String where = type.getSimpleName() + "." + component.getName();
        TypeAdapter<Object> adapter = analyzer.adapter(component.getGenericType(), where);
        MethodHandle getter = MemberHandles.of(component.getAccessor(), GETTER);
        boolean primitive = component.getType().isPrimitive();
        properties.add(new StructAdapter.Property(component.getName(), primitive, getter, adapter));
      }
      Class<?>[] types =
          Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      MethodHandle constructor =
          MemberHandles.of(type.getDeclaredConstructor(types), CANONICAL_CONSTRUCTOR);
      return new StructAdapter(
          type, properties, values -> (Object) constructor.invokeExact(values));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(type.getName() + " cannot be serialized: " + e, e);
    }
  }

  /** Uses the class's fields, including inherited ones, and its no-argument constructor. */
  static StructAdapter ofClass(Class<?> type, String where, TypeAnalyzer analyzer) {
    MethodHandle constructor = MemberHandles.of(constructor(type, where), NO_ARG_CONSTRUCTOR);
    List<StructAdapter.Property> properties = new ArrayList<>();
    List<MethodHandle> setters = new ArrayList<>();
    for (Field field : fields(type, where)) {
      String fieldWhere = type.getSimpleName() + "." + field.getName();
      TypeAdapter<Object> adapter = analyzer.adapter(field.getGenericType(), fieldWhere);
      boolean primitive = field.getType().isPrimitive();
      properties.add(
          new StructAdapter.Property(
              field.getName(), primitive, MemberHandles.of(field, GETTER), adapter));
      setters.add(MemberHandles.of(field, SETTER));
    }
    return new StructAdapter(
        type,
        properties,
        values -> {
          Object object = (Object) constructor.invokeExact();
          for (int i = 0; i < values.length; i++) {
            setters.get(i).invokeExact(object, values[i]);
          }
          return object;
        });
  }

  private static Constructor<?> constructor(Class<?> type, String where) {
    try {
      return type.getDeclaredConstructor();
    } catch (NoSuchMethodException _) {
      throw TypeAnalyzer.notSerializable(
          where, type.getName(), " (make it a record, or give it a no-argument constructor)");
    }
  }

  private static List<Field> fields(Class<?> type, String where) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> c = type; c != Object.class; c = c.getSuperclass()) {
      if (TypeAnalyzer.isJdkClass(c)) {
        throw TypeAnalyzer.notSerializable(where, "a subclass of " + c.getName(), "");
      }
      for (Field field : c.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !Modifier.isTransient(field.getModifiers())) {
          fields.add(field);
        }
      }
    }
    return fields;
  }
}
