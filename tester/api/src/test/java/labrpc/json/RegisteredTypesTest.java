package labrpc.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RegisteredTypesTest {

  record Namesake() {}

  interface Elsewhere {
    record Namesake() {}
  }

  @Test
  void doesNotMistakeAClassForARegisteredOneWithItsSimpleName() {
    Json.register(Namesake.class);

    assertThat(RegisteredTypes.ofType(Namesake.class)).isNotNull();
    assertThat(RegisteredTypes.ofType(Elsewhere.Namesake.class)).isNull();
  }
}
