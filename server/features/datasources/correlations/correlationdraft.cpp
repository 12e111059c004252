#include "features/datasources/correlations/correlationdraft.h"

#include "api/codec/bodyreader.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<CorrelationDraft> readCorrelationDraft(const JsonValue &root, CorrelationInput input)
{
    const bool isNew = input != CorrelationInput::Change;
    BodyReader body(root);
    CorrelationDraft draft{body.text("targetUID"), body.optionalText("label"), body.optionalText("description"), {}};
    const JsonValue object = isNew ? body.requiredObject("config") : body.object("config");
    if (const auto readable = body.done(); !readable || !object.exists())
        return readable.map([&] { return draft; });
    BodyReader config(object, u"config"_s);
    BodyReader &typed = root["type"].string().empty() ? config : body; // newer clients name it beside the config
    const QString type = input == CorrelationInput::New ? typed.requiredText("type") : typed.text("type");
    if (type == "query"_L1 || type == "external"_L1)
        draft.config.emplace_back("type", typed.value("type").json());
    else if (!type.isEmpty())
        typed.refuse("type", userText("expected.correlationType", u"query or external"_s));
    else if (input == CorrelationInput::File)
        draft.config.emplace_back("type", R"("query")");
    if (input == CorrelationInput::File && root["transformations"].exists())
        body.refuse("transformations", userText("expected.transformationsInConfig", u"this list inside config"_s));
    static_cast<void>(isNew ? config.requiredText("field") : config.text("field"));
    static_cast<void>(isNew ? config.requiredObject("target") : config.object("target"));
    static_cast<void>(config.elements("transformations"));
    for (const char *name : {"field", "target", "transformations"}) {
        if (const JsonValue member = object.member(name); !member.isNull())
            draft.config.emplace_back(name, member.json());
    }
    return body.done().and_then([&] { return config.done(); }).map([&] { return draft; });
}

} // namespace mdash
