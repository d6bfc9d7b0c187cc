package codec.json;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A base class that handles null, so that its subclasses do not have to. */
abstract class NullSafeAdapter extends TypeAdapter<Object> {

  @Override
  public final void write(JsonWriter out, @Nullable Object value) throws IOException {
    if (value == null) {
      out.nullValue();
    } else {
      writeNonNull(out, value);
    }
  }

  @Override
  public final @Nullable Object read(JsonReader in) throws IOException {
    if (in.peek() == JsonToken.NULL) {
      in.nextNull();
      return null;
    }
    return readNonNull(in);
  }

  abstract void writeNonNull(JsonWriter out, Object value) throws IOException;

  abstract Object readNonNull(JsonReader in) throws IOException;
}
