#include "features/api/openapi/apidescription.h"

#include "base/json.h"

#include <QRegularExpression>
#include <QStringList>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

class ApiNotationReader
{
public:
    explicit ApiNotationReader(const QString &text)
    {
        static const QRegularExpression token(uR"(//.*|'[^'\n]*'|/\S*|[a-z*]+/\S+|->|\[\]|\w[\w.-]*|[^\s,])"_s);
        for (auto found = token.globalMatch(text); found.hasNext();) {
            if (const QString word = found.next().captured(); !word.startsWith("//"_L1))
                m_words.append(word);
        }
    }

    Result<ApiDescription> read()
    {
        ApiDescription description;
        while (!m_words.isEmpty()) {
            skip("export");
            if (skip("group")) {
                m_group = unquoted(take()).toStdString();
            } else if (skip("type")) {
                const std::string name = take().toStdString();
                require("=");
                description.schemas[name] = schema(0).toStdString();
            } else {
                readOperation(description);
            }
        }
        description.schemas.erase("integer"); // only TypeScript needs this alias
        if (!m_problem.isEmpty())
            return fail(ErrorCode::Internal, m_problem);
        return description;
    }

private:
    [[nodiscard]] QString next() const { return m_words.value(0); }
    QString take() { return m_words.isEmpty() ? QString() : m_words.takeFirst(); }
    bool skip(const char *word) { return next() == QLatin1StringView(word) && !take().isEmpty(); }
    static QString unquoted(QString word) { return word.remove(u'\''); }

    void require(const char *word)
    {
        if (skip(word) || !m_problem.isEmpty())
            return;
        m_problem = u"api.txt: expected %1 before: %2"_s.arg(QLatin1StringView(word), m_words.mid(0, 12).join(u' '));
        m_words.clear();
    }

    static QString literal(const QString &word)
    {
        std::string text;
        JsonWriter(text).value(unquoted(word));
        return QString::fromStdString(text);
    }

    QString objectSchema(int depth)
    {
        QStringList properties, required;
        while (!m_words.isEmpty() && next() != "}"_L1) {
            const QString name = literal(take());
            if (!skip("?"))
                required << name;
            properties << name + u':' + (skip(":") ? schema(depth) : uR"({"type":"string"})"_s);
        }
        require("}");
        return uR"({"type":"object","properties":{%1},"required":[%2]})"_s.arg(properties.join(u','), required.join(u','));
    }

    QString singleSchema(int depth)
    {
        static const QStringList plain{u"string"_s, u"integer"_s, u"number"_s, u"boolean"_s, u"null"_s, u"object"_s};
        if (skip("{"))
            return objectSchema(depth);
        if (skip("(")) {
            const QString inner = schema(depth);
            require(")");
            return inner;
        }
        if (skip("Record")) {
            require("<");
            require("string");
            const QString value = schema(depth);
            require(">");
            return uR"({"type":"object","additionalProperties":%1})"_s.arg(value);
        }
        if (next().startsWith(u'\'')) {
            QStringList choices{literal(take())};
            while (m_words.value(1).startsWith(u'\'') && skip("|"))
                choices << literal(take());
            return uR"({"type":"string","enum":[%1]})"_s.arg(choices.join(u','));
        }
        if (skip("unknown"))
            return u"{}"_s;
        const QString name = take();
        return plain.contains(name) ? uR"({"type":"%1"})"_s.arg(name) : uR"({"$ref":%1})"_s.arg(literal(u"#/components/schemas/"_s + name));
    }

    QString schema(int depth)
    {
        if (depth > 32)
            require("less nesting");
        QStringList parts;
        bool isAll = false;
        do {
            parts << singleSchema(depth + 1);
            while (skip("[]"))
                parts.last() = uR"({"type":"array","items":%1})"_s.arg(parts.last());
            isAll = isAll || next() == "&"_L1;
        } while (skip(isAll ? "&" : "|"));
        return parts.size() == 1 ? parts.last() : uR"({"%1":[%2]})"_s.arg(isAll ? u"allOf"_s : u"anyOf"_s, parts.join(u','));
    }

    void readContent(std::vector<ApiOperation::Content> &contents)
    {
        if (skip("nothing"))
            return;
        const QString mediaType = next().indexOf(u'/') > 0 ? take() : u"application/json"_s;
        contents.push_back({mediaType.toStdString(), schema(0).toStdString()});
    }

    void readOperation(ApiDescription &description)
    {
        static const QStringList known{u"GET"_s, u"POST"_s, u"PUT"_s, u"PATCH"_s, u"DELETE"_s};
        QStringList methods, paths;
        while (known.contains(next()))
            methods << take();
        while (next().startsWith(u'/'))
            paths << take();
        if (methods.isEmpty() || paths.isEmpty() || !next().startsWith(u'\''))
            return require("methods, paths and a summary");
        ApiOperation operation{m_group, unquoted(take()).toStdString(), {}, {}, {}, {}};
        if (skip("needs"))
            operation.permission = unquoted(take()).toStdString();
        if (skip("query")) {
            const auto named = description.schemas.find(next().toStdString());
            const std::string written = schema(0).toStdString();
            operation.query = named == description.schemas.end() ? written : named->second;
        }
        while (skip("body"))
            readContent(operation.bodies);
        while (skip("->"))
            readContent(operation.results[next().toInt() > 0 || next() == "default"_L1 ? take().toStdString() : "200"]);
        for (const QString &method : methods) {
            for (const QString &path : paths)
                description.operations[method.toStdString() + ' ' + routeShapeOf(path.toStdString())] = operation;
        }
    }

    QStringList m_words;
    QString m_problem;
    std::string m_group;
};

} // namespace

Result<ApiDescription> ApiDescription::parse(const QString &text)
{
    return ApiNotationReader(text).read();
}

std::string routeShapeOf(const std::string &pattern)
{
    static const QRegularExpression parameter(uR"([:*]\w+)"_s);
    return QString::fromStdString(pattern).replace(parameter, u":"_s).toStdString();
}

} // namespace mdash
