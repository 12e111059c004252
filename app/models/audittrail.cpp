#include "models/audittrail.h"

#include "base/try.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QUrl>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct AuditFilterTexts
{
    Q_DECLARE_TR_FUNCTIONS(AuditFilterTexts)
};

constexpr std::size_t maxAuditEvents = 20'000;

using FirstAndLastMs = std::pair<qint64, qint64>;

/// Returns the first and last millisecond of the day or minute in @p text.
Result<FirstAndLastMs> spanOf(const QString &field, const QString &text)
{
    if (const QDate date = QDate::fromString(text, u"yyyy-MM-dd"_s); date.isValid())
        return std::pair(date.startOfDay().toMSecsSinceEpoch(), date.endOfDay().toMSecsSinceEpoch());
    if (const QDateTime time = QDateTime::fromString(text, u"yyyy-MM-dd HH:mm"_s); time.isValid())
        return std::pair(time.toMSecsSinceEpoch(), time.toMSecsSinceEpoch() + 59'999);
    return fail(ErrorCode::InvalidInput, AuditFilterTexts::tr("%1 is \"%2\", expected 2026-12-24 or 2026-12-24 18:00.").arg(field, text));
}

} // namespace

Result<QString> AuditFilter::query() const
{
    QString text;
    const auto add = [&text](QStringView name, const QString &value) {
        if (!value.isEmpty())
            text += u"&%1=%2"_s.arg(name, QString::fromLatin1(QUrl::toPercentEncoding(value)));
    };
    add(u"query", words);
    add(u"actor", actor);
    add(u"kind", kind);
    add(u"object", object);
    add(u"result", result);
    if (!from.isEmpty()) {
        const auto span = TRY(spanOf(AuditFilterTexts::tr("From"), from));
        add(u"from", QString::number(span.first));
    }
    if (!to.isEmpty()) {
        const auto span = TRY(spanOf(AuditFilterTexts::tr("To"), to));
        add(u"to", QString::number(span.second));
    }
    return text;
}

bool AuditTrail::takeNewest(const AuditPage &page)
{
    const auto &known = m_read.events;
    const auto older = page.next == 0 || page.events.empty() || known.size() > maxAuditEvents
                           ? known.end()
                           : std::ranges::find_if(known, [&](const AuditEvent &each) { return each.id < page.events.back().id; });
    const auto isSame = [](const AuditEvent &a, const AuditEvent &b) {
        return a.id == b.id && a.result == b.result && a.objectName == b.objectName;
    };
    const bool isOther = !std::equal(known.begin(), older, page.events.begin(), page.events.end(), isSame);
    if (older == known.begin() || older == known.end()) {
        m_read = page;
    } else if (isOther) {
        m_read.events.erase(known.begin(), older);
        m_read.events.insert(known.begin(), page.events.begin(), page.events.end());
    }
    return isOther;
}

void AuditTrail::takeOlder(qint64 requested, const AuditPage &page)
{
    if (requested != m_read.next)
        return;
    m_read.events.insert(m_read.events.end(), page.events.begin(), page.events.end());
    m_read.next = page.next;
}

const AuditEvent *AuditTrail::find(qint64 id) const
{
    const auto found = std::ranges::find(m_read.events, id, &AuditEvent::id);
    return found == m_read.events.end() ? nullptr : &*found;
}

} // namespace mdash::console
