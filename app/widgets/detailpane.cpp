#include "widgets/detailpane.h"

#include "widgets/actionbar.h"
#include "widgets/emptystate.h"

#include <QEvent>
#include <QScrollArea>
#include <QScrollBar>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Hides its parent while that has nothing to show.
class EmptySideHider final : public QObject
{
public:
    explicit EmptySideHider(QWidget &side) : QObject(&side), m_side(side) { follow(); }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::ChildAdded)
            static_cast<QChildEvent *>(event)->child()->installEventFilter(this);
        else if (watched != &m_side && (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent))
            follow();
        return false;
    }

private:
    void follow()
    {
        if (const bool isEmpty = !watchContent(m_side); std::exchange(m_isEmpty, isEmpty) != isEmpty)
            m_side.setHidden(isEmpty);
    }

    /// Returns whether @p part shows anything, and watches the widgets that this depends on.
    bool watchContent(QWidget &part)
    {
        if (!part.property(watchedProperty).toBool()) {
            part.setProperty(watchedProperty, true);
            part.installEventFilter(this);
        }
        if (!qobject_cast<DetailPane *>(&part) && !part.findChild<DetailPane *>())
            return true;
        bool hasContent = false;
        for (QWidget *child : part.findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
            hasContent = (watchContent(*child) && !child->isHidden()) || hasContent;
        return hasContent;
    }

    static constexpr const char *watchedProperty = "decidesSideVisibility"; // installing a filter again would reorder the running ones
    QWidget &m_side;
    bool m_isEmpty = false;
};

} // namespace

DetailPane::DetailPane(QString emptyText, QWidget *parent)
    : Card({}, parent), m_emptyText(std::move(emptyText)), m_area(new QScrollArea(this)), m_content(new QVBoxLayout(new QWidget(this))),
      m_title(new Heading({}, this, Heading::Level::Detail)), m_actions(new ActionBar(this)), m_facts(new FactList(this))
{
    m_title->setWordWrap(true);
    m_title->setMinimumWidth(1);
    m_title->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_content->setContentsMargins(12, 10, 12, 10);
    m_content->setSpacing(10);
    m_content->addWidget(m_title);
    m_content->addWidget(m_actions);
    m_content->addWidget(m_facts);
    m_content->addStretch();
    m_actions->hide();
    m_area->setWidget(m_content->parentWidget());
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setBackgroundRole(QPalette::Base);
    m_area->widget()->setAutoFillBackground(false);
    m_area->setAccessibleName(tr("Details"));
    body().setContentsMargins(3, 3, 3, 3);
    body().addWidget(m_area);
    clear();
}

void DetailPane::setDetail(const QString &title, const std::vector<Fact> &facts)
{
    if (title != m_title->text())
        m_area->verticalScrollBar()->setValue(0);
    m_title->setText(title);
    m_facts->setFacts(facts);
    m_area->show();
}

void DetailPane::clear()
{
    m_area->hide();
}

void DetailPane::addDetailAction(QAction *action)
{
    m_actions->add(action);
    m_actions->show();
}

void DetailPane::addAboveFacts(QWidget *widget)
{
    m_content->insertWidget(m_content->indexOf(m_facts), widget);
}

void DetailPane::addSection(QWidget *widget, int stretch)
{
    m_content->insertWidget(m_content->count() - 1, widget, stretch);
}

void DetailPane::addSection(const QString &heading, QWidget *widget, int stretch)
{
    addSection(new Heading(heading, this));
    addSection(widget, stretch);
}

void DetailPane::paintEvent(QPaintEvent *event)
{
    Card::paintEvent(event);
    if (m_area->isHidden())
        paintEmptyState(*this, m_emptyText, u"info"_s);
}

QSplitter *listAndDetail(QWidget *list, QWidget *detail)
{
    auto *splitter = new QSplitter(list->parentWidget());
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(list);
    splitter->addWidget(detail);
    splitter->setSizes({2'000, 1'000}); // scaled to the actual width
    splitter->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    new EmptySideHider(*detail);
    return splitter;
}

} // namespace mdash::console

#include "moc_detailpane.cpp"
