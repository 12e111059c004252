#include "platform/yaml/yamltree.h"

#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "platform/yaml/yamlmistakes.h"
#include "platform/yaml/yamlvalue.h"

#include <QRegularExpression>

#include <istream>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/yaml.h>

namespace mdash {
namespace {

constexpr std::size_t bytesOfYamlNode = sizeof(YamlNode) + 24, bytesToReadYamlNode = 168;

/// An upper bound for the memory of the tokens that yaml-cpp finds in @p text, if all of it is inside a flow collection.
std::size_t sizeOfYamlTokens(std::string_view text)
{
    constexpr std::size_t token = 96;
    std::size_t bytes = 0;
    for (const char c : text) {
        if (c == ',' || c == '[' || c == '{')
            bytes += 3 * token; // the token itself, a possible key and a scalar
        else if (c == '"' || c == '\'')
            bytes += token / 2;
        else if (std::string_view(":?&!*#]}").find(c) != std::string_view::npos)
            bytes += 2 * token;
    }
    return bytes;
}

/// Feeds text to the parser in pieces. yaml-cpp queues all tokens of a flow collection before it reports the first, so the text read since
/// its last event is charged too. If the budget is exceeded, the input ends early.
class ChargedYamlInput final : public std::streambuf
{
public:
    ChargedYamlInput(std::string_view text, const MemoryBudget &budget, Result<void> &charged)
        : m_text(text), m_tokens(budget), m_charged(charged)
    {
        setg(m_text.data(), m_text.data(), m_text.data());
    }

    void recordEvent() { m_hadEvent = true; }

private:
    int_type underflow() override
    {
        constexpr std::size_t pieceSize = 16u << 10;
        const std::string_view piece = std::string_view(m_text).substr(static_cast<std::size_t>(egptr() - eback()), pieceSize);
        if (std::exchange(m_hadEvent, false))
            m_tokens.release(m_tokens.bytes());
        if (m_charged && !piece.empty())
            m_charged = m_tokens.add(sizeOfYamlTokens(piece));
        if (!m_charged || piece.empty())
            return traits_type::eof();
        setg(eback(), gptr(), egptr() + piece.size());
        return traits_type::to_int_type(*gptr());
    }

    std::string m_text;
    const MemoryCharge m_tokens;
    Result<void> &m_charged;
    bool m_hadEvent = false;
};

/// In the order of the text, which is valid JSON. Empty if it has only one line.
std::deque<int> linesOfJsonKeys(std::string_view text, int line)
{
    std::deque<int> lines;
    bool isInString = false;
    for (std::size_t at = text.find('\n') == text.npos ? text.size() : 0; at < text.size(); ++at) {
        isInString ^= text[at] == '"';
        line += text[at] == '\n' ? 1 : 0;
        if (text[at] == ':' && !isInString)
            lines.push_back(line);
        at += text[at] == '\\' ? 1 : 0;
    }
    return lines;
}

} // namespace

class YamlTree::Builder final : public YAML::EventHandler
{
public:
    Builder(YamlTree &tree, std::string_view text, int firstLine)
        : m_tree(tree), m_text(text), m_firstLine(firstLine), m_input(text, tree.m_budget, m_charged)
    {}

    Result<const YamlNode *> run()
    {
        try {
            std::istream stream(&m_input);
            YAML::Parser parser(stream);
            if (parser.HandleNextDocument(*this))
                parser.HandleNextDocument(*this); // which must be empty
            if (parser && !m_document.children.empty() &&
                m_document.children.front()->kind == YamlNode::Kind::Null) // it stops at a leading comma
                throw YAML::Exception({}, YAML::ErrorMsg::UNKNOWN_TOKEN);
        } catch (const YAML::Exception &error) {
            // Before a final line break, yaml-cpp accepts the open quote, and so tells where it is.
            if (m_charged && error.msg == YAML::ErrorMsg::EOF_IN_SCALAR && !m_text.ends_with('\n'))
                TRY(Builder(m_tree, std::string(m_text) + '\n', m_firstLine).run());
            if (m_charged)
                throw YamlSyntaxError(m_firstLine + error.mark.line, withLikelyYamlCause(error.msg, m_text, error.mark.pos));
        } catch (const YamlSyntaxError &) {
            if (m_charged)
                throw;
        }
        if (!m_charged)
            return tl::unexpected(m_charged.error());
        static const YamlNode nothing;
        return m_document.children.empty() ? &nothing : m_document.children.front();
    }

private:
    void OnDocumentStart(const YAML::Mark &) override {}
    void OnDocumentEnd() override
    {
        if (!m_unusedEmptyAnchors.empty())
            throw YamlSyntaxError(m_unusedEmptyAnchors.begin()->second, yamlQuotesMissing('&'));
    }
    void OnNull(const YAML::Mark &mark, YAML::anchor_t anchor) override
    {
        if (mark.pos == m_blockKeyAt) // yaml-cpp takes the last line of a file for a key, also without a colon
            throw YamlSyntaxError(m_firstLine + mark.line, yamlColonMissing());
        if (anchor != YAML::NullAnchor && isValueOfSecret())
            m_unusedEmptyAnchors[anchor] = m_firstLine + mark.line;
        if (m_blockKeyAt >= 0 && m_open.back()->children.size() % 2 == 1 &&
            hasYamlCommentForValue(m_text, static_cast<std::size_t>(m_blockKeyAt), isValueOfSecret())) {
            const YamlNode &key = *m_open.back()->children.back();
            if (isValueOfSecret()) // the empty value would replace a working secret
                throw YamlSyntaxError(key.line, yamlQuotesMissing('#'));
            if (m_tree.warnings.size() < YamlTree::maxWarnings)
                m_tree.warnings.try_emplace(fromUtf8(key.text), UnreadKey{.line = key.line}.withDetails(yamlQuotesMissing('#')));
        }
        append({}, anchor);
    }
    void OnAlias(const YAML::Mark &, YAML::anchor_t anchor) override
    {
        m_unusedEmptyAnchors.erase(anchor);
        append({}, YAML::NullAnchor); // charged as a node, since it is read as one
        m_open.back()->children.back() = m_anchors.at(anchor);
    }
    void OnScalar(const YAML::Mark &mark, const std::string &tag, YAML::anchor_t anchor, const std::string &value) override
    {
        const int line = m_firstLine + mark.line;
        requireFirstDocument(mark);
        m_blockKeyAt = m_open.back()->isBlockMapping && m_open.back()->children.size() % 2 == 0 ? mark.pos : -1;
        const auto position = static_cast<std::size_t>(mark.pos);
        requireIntendedYamlTag(m_text, position, tag, line);
        if (tag == "?" && m_open.back()->kind == YamlNode::Kind::List)
            requireSeparateYamlItem(m_text, position, value, line, keyOfOpenList());
        std::string text = withYamlEscapesInUtf8(value, quotedYamlAt(m_text, position, line));
        if (!simdjson::validate_utf8(text))
            throw YamlSyntaxError(line, notUtf8());
        const bool isString = tag.starts_with('!') || tag == "tag:yaml.org,2002:str";
        append({.kind = YamlNode::Kind::Scalar, .isQuoted = isString, .line = line, .text = std::move(text)}, anchor);
    }
    void OnSequenceStart(const YAML::Mark &mark, const std::string &, YAML::anchor_t anchor, YAML::EmitterStyle::value) override
    {
        requireFirstDocument(mark);
        m_open.push_back(append({YamlNode::Kind::List}, anchor));
    }
    void OnSequenceEnd() override { m_open.pop_back(); }
    void OnMapStart(const YAML::Mark &mark, const std::string &, YAML::anchor_t anchor, YAML::EmitterStyle::value style) override
    {
        requireFirstDocument(mark);
        m_open.push_back(append({.kind = YamlNode::Kind::Mapping, .isBlockMapping = style == YAML::EmitterStyle::Block}, anchor));
    }
    void OnMapEnd() override
    {
        requireDistinctYamlKeys(*m_open.back());
        m_open.pop_back();
    }

    [[nodiscard]] bool isValueOfSecret() const
    {
        static const QRegularExpression secret(QStringLiteral("password|secret|token|key|credentials|httpHeaderValue"),
                                               QRegularExpression::CaseInsensitiveOption);
        const YamlNode &open = *m_open.back();
        return open.kind == YamlNode::Kind::Mapping && open.children.size() % 2 == 1 &&
               fromUtf8(open.children.back()->text).contains(secret);
    }

    [[nodiscard]] std::string_view keyOfOpenList() const
    {
        const YamlNode &parent = *m_open[m_open.size() - 2];
        const bool isValue = parent.kind == YamlNode::Kind::Mapping && parent.children.size() % 2 == 0;
        return isValue ? std::string_view(parent.children[parent.children.size() - 2]->text) : std::string_view();
    }

    void requireFirstDocument(const YAML::Mark &mark) const
    {
        if (m_open.size() == 1 && !m_document.children.empty())
            throw YamlSyntaxError(m_firstLine + mark.line, textAfterYamlDocument());
    }

    YamlNode *append(YamlNode node, YAML::anchor_t anchor)
    {
        const auto added = m_charged.and_then([&] { return m_tree.add(std::move(node)); });
        if (!added) {
            m_charged = tl::unexpected(added.error());
            throw YAML::Exception(YAML::Mark::null_mark(), {}); // the only way to stop the parser
        }
        m_input.recordEvent();
        m_open.back()->children.push_back(*added);
        if (anchor != YAML::NullAnchor) {
            m_anchors[anchor] = *added;
            (*added)->hasAnchor = true;
            for (YamlNode *parent : m_open)
                parent->hasAnchor = true;
        }
        return *added;
    }

    YamlTree &m_tree;
    const std::string_view m_text;
    const int m_firstLine;
    Result<void> m_charged;
    ChargedYamlInput m_input;
    int m_blockKeyAt = -1; // the position of the last scalar, if that is a key outside braces
    YamlNode m_document;
    std::vector<YamlNode *> m_open{&m_document};
    std::map<YAML::anchor_t, const YamlNode *> m_anchors;
    std::map<YAML::anchor_t, int> m_unusedEmptyAnchors; // of secrets, with their lines
};

Result<const YamlNode *> YamlTree::parse(std::string_view text, int firstLine)
{
    // JSON bypasses yaml-cpp, which rejects escaped surrogate pairs.
    if (const auto json = JsonDocument::parse(text)) {
        std::deque<int> keyLines = linesOfJsonKeys(text, firstLine);
        return addJson(json->root(), keyLines);
    }
    return Builder(*this, text, firstLine).run();
}

void YamlTree::finish()
{
    m_memory.release(m_nodes.size() * bytesToReadYamlNode);
}

Result<YamlNode *> YamlTree::add(YamlNode node)
{
    TRY(m_memory.add(bytesOfYamlNode + bytesToReadYamlNode + node.text.size()));
    return &m_nodes.emplace_back(std::move(node));
}

Result<const YamlNode *> YamlTree::addJson(const JsonValue &json, std::deque<int> &keyLines)
{
    using enum YamlNode::Kind;
    YamlNode node{json.isNull() ? Null : json.isArray() ? List : json.isObject() ? Mapping : Scalar, json.isString()};
    if (node.kind == Scalar)
        node.text = json.isString() ? std::string(json.string()) : json.json();
    for (const JsonValue &element : json.elements()) {
        const auto child = TRY(addJson(element, keyLines));
        node.children.push_back(child);
    }
    for (const JsonMember &field : json.members()) {
        const YamlNode *const key =
            TRY(add({.kind = Scalar, .isQuoted = true, .line = keyLines.empty() ? 0 : keyLines.front(), .text = std::string(field.key)}));
        if (!keyLines.empty())
            keyLines.pop_front();
        const auto child = TRY(addJson(field.value, keyLines));
        node.children.insert(node.children.end(), {key, child});
    }
    return add(std::move(node));
}

void YamlTree::recordKey(const YamlNode &mapping, std::string_view key)
{
    const auto known = m_keyNames.find(key);
    const std::string *name = &*(known == m_keyNames.end() ? m_keyNames.emplace(key).first : known);
    if (auto &keys = m_recordedKeys[&mapping]; std::ranges::count(keys, name) == 0)
        keys.push_back(name);
}

QStringList YamlTree::recordedKeys(const YamlNode &mapping) const
{
    QStringList keys;
    if (const auto found = m_recordedKeys.find(&mapping); found != m_recordedKeys.end()) {
        for (const std::string *name : found->second)
            keys.append(QString::fromStdString(*name));
    }
    return keys;
}

} // namespace mdash
