package labkit.explain.code;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import labkit.simulator.fields.Shape;
import labkit.timeline.CodeTrace;
import org.jspecify.annotations.Nullable;

/** What each field or element of one object has held, and from which step to which. */
final class ObjectHistory {
  /** The key of a collection's size. */
  static final Object SUMMARY = new Object();

  /** The parts that have replaced others, all at or after the position {@code start}. */
  record Change(int start, List<Part> removed, List<Part> added) {

    static final Change NONE = new Change(0, List.of(), List.of());
  }

  /** One value of one field or element. */
  static final class Part {
    final @Nullable Object key;
    final @Nullable Object content;

    /** For the Code view, the content's own history, or else its preview. */
    @Nullable Object item;

    /** Null if the object already had it when it was first seen. */
    final @Nullable Step writer;

    /** Its place among the object's parts. */
    final int position;

    // The numbers of the newest steps on any thread when it was written and when it was replaced.
    final int since;
    int until = Integer.MAX_VALUE;

    Part(Shape.Contents contents, int place, @Nullable Step writer, int now) {
      key = contents.keys()[place];
      content = contents.values()[place];
      this.writer = writer;
      position = place;
      since = now;
    }

    boolean holds(Shape.Contents contents, int place) {
      return areSame(key, contents.keys()[place]) && areSame(content, contents.values()[place]);
    }

    boolean isCurrent() {
      return until == Integer.MAX_VALUE;
    }

    static boolean areSame(@Nullable Object first, @Nullable Object second) {
      return OutgoingCall.isIdentical(first, second)
          || (first != null && Previews.isScalar(first) && first.equals(second));
    }
  }

  /** Weak, because the object's own tag leads here. */
  final WeakReference<Object> object;

  final String type;
  final Shape shape;
  final List<Part> current = new ArrayList<>(0);

  /** For the Code view, ordered by when they were replaced. */
  final List<Part> past = new ArrayList<>(0);

  /** For {@code FIELD=}, each way in which a selected field leads to the object. */
  final List<Watch> watches = new ArrayList<>(0);

  /** For a server's object, a step of that server; null for a client's. */
  @Nullable Step ownersStep;

  /** Its index in the {@link CodeTrace}. */
  int index = CodeTrace.OMITTED;

  ObjectHistory(Object object, Shape shape) {
    this.object = new WeakReference<>(object);
    type = object.getClass().getSimpleName();
    this.shape = shape;
  }
}
