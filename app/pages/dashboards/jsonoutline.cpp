#include "pages/dashboards/jsonoutline.h"

#include "base/json.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Tokenises a text and tracks the JSON path of each token.
class JsonScanner
{
public:
    explicit JsonScanner(QStringView text) : m_text(text) {}

    /// Advances to the next token. Returns false at the end of the text, at a word that starts after @p limit, and at punctuation at or
    /// after @p limit.
    bool next(qsizetype limit)
    {
        qsizetype at = end;
        while (at < m_text.size() && m_text[at].isSpace())
            ++at;
        if (at >= m_text.size() || at > limit || (at == limit && isSign(m_text[at])))
            return false;
        begin = at;
        end = isSign(m_text[at]) ? at + 1 : endOfWord();
        follow(m_text[at].unicode());
        return true;
    }
    bool next() { return next(m_text.size()); }

    [[nodiscard]] QStringView token() const { return m_text.sliced(begin, end - begin); }
    [[nodiscard]] bool isWord() const { return end > begin && !isSign(m_text[begin]); }
    [[nodiscard]] bool wantsName() const { return !m_levels.empty() && m_levels.back().wantsName; }

    QStringList path; // after an opening bracket, the path of its first field or element
    qsizetype begin = 0, end = 0;

private:
    struct Level
    {
        bool isObject = false, wantsName = false;
        int number = 0;
    };

    static bool isSign(QChar character) { return QStringView(u"{}[],:").contains(character); }

    /// An unterminated string ends at the end of its line.
    [[nodiscard]] qsizetype endOfWord() const
    {
        qsizetype at = begin + 1;
        if (m_text[begin] != u'"') {
            while (at < m_text.size() && !isSign(m_text[at]) && !m_text[at].isSpace())
                ++at;
            return at;
        }
        for (; at < m_text.size() && m_text[at] != u'\n' && m_text[at] != QChar::ParagraphSeparator; ++at) {
            if (m_text[at] == u'"')
                return at + 1;
            at += m_text[at] == u'\\' ? 1 : 0;
        }
        return std::min(at, m_text.size());
    }
    void follow(char16_t first)
    {
        if (first == u'{' || first == u'[') {
            m_levels.push_back({first == u'{', first == u'{'});
            path.append(first == u'{' ? QString() : u"0"_s);
        } else if (m_levels.empty()) {
            return;
        } else if (first == u'}' || first == u']') {
            m_levels.pop_back();
            path.removeLast();
        } else if (Level &level = m_levels.back(); first == u',') {
            level.wantsName = level.isObject;
            path.last() = level.isObject ? QString() : QString::number(++level.number);
        } else if (first == u':') {
            level.wantsName = false;
        } else if (level.wantsName) {
            path.last() = token().toString().remove(u'"');
        }
    }

    QStringView m_text;
    std::vector<Level> m_levels;
};

/// @p path is the path inside an object that was just opened.
bool opensPanel(const QStringList &path)
{
    const QString list = path.value(path.size() - 3);
    const QString top = path.value(0);
    return (list == "panels"_L1 && (top == "panels"_L1 || top == "rows"_L1) && path.size() <= 5) ||
           (list == "elements"_L1 && path.size() == 3);
}

void recordPanelMember(PanelPosition &panel, const QStringList &path, QStringView value)
{
    if (path != QStringList{path.last()} && path != QStringList{u"spec"_s, path.last()})
        return;
    if (path.last() == "id"_L1)
        panel.id = value.toLongLong();
    else if (const auto title = JsonDocument::parse(value.toString().toStdString()))
        panel.title = title->root().text();
}

} // namespace

CursorContext cursorContextAt(QStringView text, qsizetype position)
{
    JsonScanner scanner(text);
    while (scanner.next(position)) {
    }
    CursorContext place{scanner.path, scanner.wantsName(), position, position, {}};
    if (scanner.isWord() && scanner.end >= position) {
        place.begin = scanner.begin;
        place.end = scanner.end;
        place.typed = scanner.token().first(position - scanner.begin).toString().remove(u'"');
    }
    return place;
}

std::vector<PanelPosition> panelPositionsIn(QStringView text)
{
    std::vector<PanelPosition> panels;
    std::vector<std::pair<std::size_t, qsizetype>> open; // panel index, and the path length of its fields
    for (JsonScanner scanner(text); scanner.next();) {
        const QStringList &path = scanner.path;
        if (scanner.token() == u'{' && opensPanel(path)) {
            open.emplace_back(panels.size(), path.size());
            panels.push_back({.begin = scanner.begin, .end = text.size()});
        } else if (!open.empty() && path.size() < open.back().second) {
            panels[open.back().first].end = scanner.end;
            open.pop_back();
        } else if (!open.empty() && scanner.isWord() && !scanner.wantsName() && (path.last() == "id"_L1 || path.last() == "title"_L1)) {
            recordPanelMember(panels[open.back().first], path.mid(open.back().second - 1), scanner.token());
        }
    }
    return panels;
}

int bracketsOpenedBy(QStringView line)
{
    int count = 0;
    for (JsonScanner scanner(line); scanner.next();) {
        const QChar first = scanner.token().front();
        count += first == u'{' || first == u'[' ? 1 : first == u'}' || first == u']' ? -1 : 0;
    }
    return count;
}

} // namespace mdash::console
