package labkit.explain.code;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import labkit.timeline.CodeTrace;
import org.jspecify.annotations.Nullable;

/** What each field or element of one object has held, and from which step to which. */
final class ObjectHistory {
  /** The key of a collection's size, and of the only value in a future or an atomic variable. */
  static final Object SUMMARY = new Object();

  /** One value of one field or element. */
  static final class Part {
    final @Nullable Object key;
    final @Nullable Object content;

    /** The content's own history, or else its preview. */
    final @Nullable Object item;

    /** Null if the object already had it when it was first seen. */
    final @Nullable Step writer;

    /** Its place among the object's parts. */
    final int position;

    // The numbers of the newest steps on any thread when it was written and when it was replaced.
    final int since;
    int until = Integer.MAX_VALUE;

    Part(Previews.Entry entry, @Nullable Object item, @Nullable Step writer, int place, int now) {
      key = entry.key();
      content = entry.content();
      this.item = item;
      this.writer = writer;
      position = place;
      since = now;
    }

    boolean holds(Previews.Entry entry) {
      return areSame(key, entry.key()) && areSame(content, entry.content());
    }

    private static boolean areSame(@Nullable Object first, @Nullable Object second) {
      return OutgoingCall.isIdentical(first, second)
          || (first != null && Previews.isScalar(first) && first.equals(second));
    }
  }

  /** Weak, because the object's own tag leads here. */
  final WeakReference<Object> object;

  final String type;
  final CodeTrace.Shape shape;
  List<Part> current = List.of();

  /** Ordered by when they were replaced. */
  final List<Part> past = new ArrayList<>(0);

  /** For a server's object, a step of that server; null for a client's. */
  @Nullable Step ownersStep;

  /** Its index in the {@link CodeTrace}. */
  int index = CodeTrace.OMITTED;

  ObjectHistory(Object object, CodeTrace.Shape shape) {
    this.object = new WeakReference<>(object);
    type = object.getClass().getSimpleName();
    this.shape = shape;
  }
}
