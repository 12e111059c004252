#include "widgets/page.h"

#include "widgets/banner.h"
#include "widgets/filterbar.h"

#include <QDateTime>

namespace mdash::console {

Page::Page(PagePlace place, QWidget *parent)
    : QWidget(parent), m_place(std::move(place)), m_body(new QVBoxLayout(this)), m_banner(new Banner(this))
{
    m_body->setContentsMargins(10, 10, 10, 10);
    m_body->setSpacing(10);
    m_body->addWidget(m_banner);
    connect(m_banner, &Banner::acted, this, &Page::refresh);
}

void Page::showFiltered(const QString &filter)
{
    if (auto *bar = findChild<FilterBar *>())
        bar->setText(filter);
}

void Page::setReady()
{
    m_answeredAt = QDateTime::currentMSecsSinceEpoch();
    m_banner->clear();
    m_progress = Progress::Ready;
    Q_EMIT progressChanged();
}

void Page::setFailed(const Error &error)
{
    m_error = error;
    if (error.code == ErrorCode::NotFound) // of a page's own address
        m_error.detail = tr("This node does not know what the page asks for. It may run an older version than this program.");
    const bool isForbidden = error.code == ErrorCode::Forbidden;
    const QString word = isForbidden ? tr("Not permitted.") : m_answeredAt ? tr("Old data.") : tr("No answer.");
    m_banner->sayError(isForbidden ? State::Info : State::Warning, word, m_error, isForbidden ? QString() : tr("Retry"));
    m_progress = Progress::Failed;
    Q_EMIT progressChanged();
}

} // namespace mdash::console

#include "moc_page.cpp"
