package belt.http.json;

import belt.spec.json.JsonSink;
import tools.jackson.core.JsonGenerator;

/// Streams tokens through Jackson.
record JacksonSink(JsonGenerator out) implements JsonSink {
    @Override
    public void startObject() {
        out.writeStartObject();
    }

    @Override
    public void endObject() {
        out.writeEndObject();
    }

    @Override
    public void startArray() {
        out.writeStartArray();
    }

    @Override
    public void endArray() {
        out.writeEndArray();
    }

    @Override
    public void name(String name) {
        out.writeName(name);
    }

    @Override
    public void text(String value) {
        out.writeString(value);
    }

    @Override
    public void number(long value) {
        out.writeNumber(value);
    }

    @Override
    public void fraction(double value) {
        out.writeNumber(value);
    }

    @Override
    public void flag(boolean value) {
        out.writeBoolean(value);
    }

    @Override
    public void nothing() {
        out.writeNull();
    }
}
