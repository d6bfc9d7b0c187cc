package codec.json;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stands in for an adapter that is still being built, so that a class can refer to itself. */
final class DeferredAdapter extends NullSafeAdapter {

  // Set before any other thread can see this adapter.
  private @Nullable StructAdapter target;

  void setTarget(StructAdapter newTarget) {
    target = newTarget;
  }

  StructAdapter target() {
    return Objects.requireNonNull(target);
  }

  @Override
  void writeNonNull(JsonWriter out, Object value) throws IOException {
    target().writeNonNull(out, value);
  }

  @Override
  Object readNonNull(JsonReader in) throws IOException {
    return target().readNonNull(in);
  }
}
