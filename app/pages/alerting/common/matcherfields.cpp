#include "pages/alerting/common/matcherfields.h"

#include "widgets/icons.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QString inQuotes(QString text)
{
    return u'"' + text.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s).replace(u'\n', u"\\n"_s) + u'"';
}

} // namespace

bool namesOneRule(const ListedMatcher &matcher)
{
    return matcher.name == ruleUidLabel && matcher.isEqual && !matcher.isRegex;
}

QString matcherSignOf(const ListedMatcher &matcher)
{
    return matcher.isRegex ? (matcher.isEqual ? u"=~"_s : u"!~"_s) : (matcher.isEqual ? u"="_s : u"!="_s);
}

std::vector<ListedMatcher> matchersOfInstance(const QString &ruleUid, const std::map<std::string, std::string> &labels)
{
    std::vector<ListedMatcher> all{{ruleUidLabel, ruleUid}};
    for (const auto &[name, value] : labels)
        all.push_back({QString::fromStdString(name), QString::fromStdString(value)});
    return all;
}

ListedMatcher listedMatcherOf(const QString &name, const QString &sign, const QString &value)
{
    return {name, value, sign.endsWith(u'~'), !sign.startsWith(u'!')};
}

QString listedMatcherText(const ListedMatcher &matcher)
{
    static const QRegularExpression bare(u"\\A\\w+\\z"_s);
    return (matcher.name.contains(bare) ? matcher.name : inQuotes(matcher.name)) + matcherSignOf(matcher) + inQuotes(matcher.value);
}

MatcherFields::MatcherFields(Kind kind, QWidget *parent) : QWidget(parent), m_kind(kind), m_layout(new QVBoxLayout(this))
{
    auto *add = new QPushButton(icon(u"plus"_s), tr("Add label"), this);
    m_add = add;
    m_layout->setContentsMargins({});
    m_layout->setSpacing(4);
    m_layout->addWidget(add, 0, Qt::AlignLeft);
    m_layout->addStretch();
    connect(add, &QPushButton::clicked, this, [this] {
        addLine({});
        m_lines.back().name->setFocus();
    });
    setMatchers({});
}

void MatcherFields::setMatchers(const std::vector<ListedMatcher> &matchers)
{
    while (!m_lines.empty())
        removeLine(m_lines.back().frame);
    for (const ListedMatcher &matcher : matchers.empty() ? std::vector<ListedMatcher>(1) : matchers)
        addLine(matcher);
}

/// Forwards the focus manually, because Tab would skip the Add button with a focus proxy.
void MatcherFields::focusInEvent(QFocusEvent *)
{
    (m_lines.empty() ? m_add : m_lines.front().name)->setFocus();
}

void MatcherFields::addLine(const ListedMatcher &matcher)
{
    auto *frame = new QWidget(this);
    const Line line{frame, new QLineEdit(matcher.name, frame), new QComboBox(frame), new QLineEdit(matcher.value, frame)};
    auto *remove = new QToolButton(frame);
    line.name->setPlaceholderText(tr("Label"));
    line.name->setAccessibleName(tr("Label"));
    line.value->setPlaceholderText(tr("Value"));
    line.value->setAccessibleName(tr("Value"));
    line.sign->addItems({u"="_s, u"!="_s, u"=~"_s, u"!~"_s});
    line.sign->setCurrentText(matcherSignOf(matcher));
    line.sign->setAccessibleName(tr("Operator"));
    line.sign->setHidden(m_kind == Kind::Labels);
    remove->setIcon(icon(u"x"_s));
    remove->setText(tr("Remove label"));
    remove->setToolTip(remove->text());
    auto *row = new QHBoxLayout(frame);
    row->setContentsMargins({});
    row->addWidget(line.name, 2);
    row->addWidget(line.sign);
    row->addWidget(line.value, 3);
    row->addWidget(remove);
    m_layout->insertWidget(static_cast<int>(m_lines.size()), frame);
    for (QWidget *field : std::initializer_list<QWidget *>{line.name, line.sign, line.value, remove})
        setTabOrder(m_add->previousInFocusChain(), field);
    setTabOrder(remove, m_add);
    line.name->setCursorPosition(0);
    line.value->setCursorPosition(0);
    frame->show();
    m_lines.push_back(line);
    connect(line.name, &QLineEdit::textChanged, this, &MatcherFields::edited);
    connect(line.value, &QLineEdit::textChanged, this, &MatcherFields::edited);
    connect(line.sign, &QComboBox::currentIndexChanged, this, &MatcherFields::edited);
    connect(remove, &QToolButton::clicked, this, [this, frame] {
        removeLine(frame);
        Q_EMIT edited();
    });
}

void MatcherFields::removeLine(QWidget *frame)
{
    std::erase_if(m_lines, [frame](const Line &line) { return line.frame == frame; });
    frame->hide();
    frame->deleteLater();
}

std::vector<ListedMatcher> MatcherFields::matchers() const
{
    std::vector<ListedMatcher> all;
    for (const Line &line : m_lines) {
        if (const QString name = line.name->text().trimmed(); !name.isEmpty())
            all.push_back(listedMatcherOf(name, line.sign->currentText(), line.value->text()));
    }
    return all;
}

QString MatcherFields::problem() const
{
    QStringList names;
    for (const Line &line : m_lines) {
        const QString name = line.name->text().trimmed(), value = line.value->text();
        if (name.isEmpty() && !value.isEmpty())
            return tr("The value “%1” has no label name. Enter one, or remove the line.").arg(value);
        if (m_kind == Kind::Labels && !name.isEmpty() && names.contains(name))
            return tr("The label “%1” is listed twice. Remove one of them.").arg(name);
        names.append(name);
    }
    return {};
}

} // namespace mdash::console

#include "moc_matcherfields.cpp"
