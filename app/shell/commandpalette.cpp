#include "shell/commandpalette.h"

#include "widgets/rowdelegate.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Scores how well @p typed matches @p name, from best to worst: prefix, word start, substring, letters in order. 0 means no match.
int fit(const QString &name, const QString &typed)
{
    if (typed.isEmpty())
        return 1;
    if (name.startsWith(typed, Qt::CaseInsensitive))
        return 4;
    if (name.contains(u' ' + typed, Qt::CaseInsensitive))
        return 3;
    if (name.contains(typed, Qt::CaseInsensitive))
        return 2;
    qsizetype position = -1;
    const bool isInOrder = std::all_of(typed.begin(), typed.end(), [&](QChar letter) {
        position = name.indexOf(letter, position + 1, Qt::CaseInsensitive);
        return position >= 0;
    });
    return isInOrder ? 1 : 0;
}

} // namespace

std::vector<PaletteEntry> fittingEntries(std::vector<PaletteEntry> entries, const QString &typed)
{
    const auto quality = [wanted = typed.trimmed()](const PaletteEntry &entry) { return fit(entry.title, wanted); };
    std::erase_if(entries, [&quality](const PaletteEntry &entry) { return quality(entry) == 0; });
    std::ranges::stable_sort(entries, std::greater(), quality);
    return entries;
}

bool fitsClosely(const QString &title, const QString &typed)
{
    return title.contains(typed.trimmed(), Qt::CaseInsensitive);
}

CommandPalette::CommandPalette(const QString &promptText, const QString &hint, Finder finder, QWidget &window)
    : QDialog(&window, Qt::Popup), m_finder(std::move(finder)), m_field(new QLineEdit(this)), m_found(new QTreeWidget(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    m_field->setPlaceholderText(promptText);
    m_field->setAccessibleName(promptText);
    m_field->installEventFilter(this);
    m_found->setAccessibleName(tr("Results"));
    m_found->setFrameShape(QFrame::NoFrame);
    m_found->setFocusPolicy(Qt::NoFocus);
    m_found->setColumnCount(2);
    m_found->setHeaderHidden(true);
    m_found->setRootIsDecorated(false);
    m_found->setUniformRowHeights(true);
    m_found->header()->setStretchLastSection(false);
    m_found->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_found->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    auto *below = new QLabel(hint, this);
    below->setWordWrap(true);
    below->setForegroundRole(QPalette::PlaceholderText);
    auto *frame = new QFrame(this);
    frame->setFrameShape(QFrame::StyledPanel);
    auto *column = new QVBoxLayout(frame);
    for (QWidget *part : std::initializer_list<QWidget *>{m_field, m_found, below})
        column->addWidget(part);
    (new QVBoxLayout(this))->addWidget(frame);
    layout()->setContentsMargins({});
    connect(m_field, &QLineEdit::textChanged, this, &CommandPalette::find);
    connect(m_found, &QTreeWidget::itemClicked, this, [this] { run(false); });
    resize(std::min(window.width(), 100 * fontMetrics().averageCharWidth()), 15 * heightOfRows(fontMetrics()));
    move(window.mapToGlobal(QPoint((window.width() - width()) / 2, 60)));
}

void CommandPalette::prompt(const QString &text)
{
    m_field->setText(text);
    m_field->selectAll();
    find();
    show();
    m_field->setFocus();
}

void CommandPalette::find()
{
    m_search = std::make_unique<QObject>();
    m_found->setCurrentItem(nullptr);
    m_finder(m_field->text(), m_search.get(), [this](std::vector<PaletteEntry> entries) {
        list(std::move(entries));
        if (const auto inTab = std::exchange(m_runsWhenFound, std::nullopt); inTab && isVisible())
            run(*inTab);
    });
}

void CommandPalette::list(std::vector<PaletteEntry> entries)
{
    const int row = std::max(0, m_found->currentIndex().row());
    m_entries = std::move(entries);
    if (m_entries.empty())
        m_entries.push_back({tr("No results.")});
    m_found->clear();
    for (const PaletteEntry &entry : m_entries) {
        auto *item = new QTreeWidgetItem(m_found, {entry.title.simplified(), entry.detail.simplified().left(40)});
        QPixmap none(16, 16);
        none.fill(Qt::transparent);
        item->setIcon(0, entry.icon.isNull() ? QIcon(none) : entry.icon);
        item->setSizeHint(0, {0, heightOfRows(fontMetrics())});
        item->setTextAlignment(1, Qt::AlignRight | Qt::AlignVCenter);
        item->setForeground(1, palette().placeholderText());
    }
    m_found->setCurrentItem(m_found->topLevelItem(row < m_found->topLevelItemCount() ? row : 0));
}

void CommandPalette::run(bool inTab)
{
    const int row = m_found->currentIndex().row();
    if (row < 0 || m_entries[static_cast<std::size_t>(row)].isPending)
        m_runsWhenFound = inTab;
    if (row < 0 || !m_entries[static_cast<std::size_t>(row)].run)
        return;
    const PaletteEntry entry = m_entries[static_cast<std::size_t>(row)];
    close();
    inTab &&entry.runInTab ? entry.runInTab() : entry.run();
}

/// Up and Down move the list selection while the field keeps the focus.
bool CommandPalette::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress)
        return QDialog::eventFilter(watched, event);
    const auto &press = *static_cast<QKeyEvent *>(event);
    m_runsWhenFound.reset();
    if (press.key() == Qt::Key_Return || press.key() == Qt::Key_Enter) {
        run(press.modifiers().testFlag(Qt::ControlModifier));
        return true;
    }
    if (press.key() != Qt::Key_Up && press.key() != Qt::Key_Down)
        return false;
    if (QTreeWidgetItem *item = m_found->topLevelItem(m_found->currentIndex().row() + (press.key() == Qt::Key_Up ? -1 : 1)))
        m_found->setCurrentItem(item);
    return true;
}

} // namespace mdash::console

#include "moc_commandpalette.cpp"
