package belt.spec.json;

/// Receives the tokens of a {@link JsonWriter}. The server streams them, and the client builds a tree.
public interface JsonSink {
    void startObject();

    void endObject();

    void startArray();

    void endArray();

    void name(String name);

    void text(String value);

    void number(long value);

    void fraction(double value);

    void flag(boolean value);

    void nothing();
}
