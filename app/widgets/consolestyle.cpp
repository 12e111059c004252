#include "widgets/consolestyle.h"

#include "widgets/colours.h"
#include "widgets/icons.h"
#include "widgets/stylepainter.h"

#include <QAbstractSpinBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMainWindow>
#include <QTabBar>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

int controlHeight(const QFontMetrics &font)
{
    return std::max(30, font.height() + 12);
}

bool isFormLabel(const QWidget &widget)
{
    const auto *label = qobject_cast<const QLabel *>(&widget);
    QWidget *field = label ? label->buddy() : nullptr;
    return qobject_cast<QLineEdit *>(field) || qobject_cast<QComboBox *>(field) || qobject_cast<QAbstractSpinBox *>(field);
}

QSize toolButtonSize(const QStyleOptionToolButton &button, const QSize &content)
{
    const int menu = button.features.testFlag(QStyleOptionToolButton::HasMenu) ? StylePainter::arrowWidth : 0;
    if (button.toolButtonStyle == Qt::ToolButtonIconOnly)
        return {controlHeight(button.fontMetrics) + menu, controlHeight(button.fontMetrics)};
    return {content.width() + menu + 14, controlHeight(button.fontMetrics)};
}

QSize headerSize(const QStyleOption &option, const QSize &defaultValue)
{
    const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(&option);
    const int width = header ? option.fontMetrics.horizontalAdvance(header->text) + StylePainter::arrowWidth + 12 : defaultValue.width();
    return {width, std::max(26, option.fontMetrics.height() + 10)};
}

} // namespace

ConsoleStyle::ConsoleStyle() : QProxyStyle(u"Fusion"_s) {}

void ConsoleStyle::polish(QWidget *widget)
{
    QProxyStyle::polish(widget);
    if (auto *tabs = qobject_cast<QTabBar *>(widget))
        tabs->setExpanding(false);
    if (isFormLabel(*widget)) // otherwise QFormLayout places the label above the centre of its field
        widget->setMinimumHeight(controlHeight(widget->fontMetrics()));
}

void ConsoleStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter, const QWidget *widget) const
{
    const auto draw = [&] { return StylePainter(*this, *option, *painter, widget); };
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    switch (element) {
    case PE_FrameFocusRect: return !widget || widget->window()->testAttribute(Qt::WA_KeyboardFocusChange) ? draw().focusFrame() : void();
    case PE_IndicatorCheckBox:
    case PE_IndicatorItemViewItemCheck: return draw().checkBox();
    case PE_IndicatorRadioButton: return draw().radioButton();
    case PE_PanelButtonCommand: return draw().buttonPanel(false);
    case PE_PanelButtonTool: return draw().buttonPanel(true);
    case PE_PanelLineEdit: return frame && frame->lineWidth > 0 ? draw().field() : void();
    case PE_Frame:
    case PE_FrameGroupBox: return draw().frame();
    case PE_FrameTabWidget: return painter->fillRect(QRect(option->rect.topLeft(), QSize(option->rect.width(), 1)), option->palette.mid());
    case PE_FrameTabBarBase:
        return painter->fillRect(QRect(option->rect.bottomLeft(), QSize(option->rect.width(), 1)), option->palette.mid());
    case PE_PanelStatusBar: return draw().strip("canvas", Qt::TopEdge);
    case PE_FrameStatusBarItem:
    case PE_IndicatorDockWidgetResizeHandle: return;
    case PE_IndicatorTabClose: return icon(u"x"_s).paint(painter, option->rect.adjusted(3, 3, -3, -3));
    case PE_IndicatorBranch:
        if (option->state.testFlag(State_Children))
            draw().chevron(option->rect, option->state.testFlag(State_Open) ? Qt::DownArrow : Qt::RightArrow);
        return;
    default: QProxyStyle::drawPrimitive(element, option, painter, widget);
    }
}

void ConsoleStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter, const QWidget *widget) const
{
    const auto draw = [&] { return StylePainter(*this, *option, *painter, widget); };
    if (const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option); button && element == CE_PushButton)
        return draw().pushButton(*button);
    if (const auto *bar = qstyleoption_cast<const QStyleOptionProgressBar *>(option); bar && element == CE_ProgressBar && bar->maximum > 0)
        return draw().progressBar(*bar);
    if (const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(option); header && element == CE_Header)
        return draw().header(*header);
    switch (element) {
    case CE_HeaderEmptyArea: return draw().strip("sunken", Qt::BottomEdge);
    case CE_TabBarTabShape: return draw().tab();
    case CE_ToolBar: return widget && qobject_cast<QMainWindow *>(widget->parent()) ? draw().strip("canvas", Qt::BottomEdge) : void();
    case CE_MenuBarEmptyArea: return painter->fillRect(option->rect, option->palette.window());
    case CE_Splitter: return draw().splitter();
    case CE_MenuBarItem:
        painter->save();
        painter->setClipRect(option->rect.adjusted(0, 0, 0, -1), Qt::IntersectClip); // clips Fusion's bottom line
        QProxyStyle::drawControl(element, option, painter, widget);
        return painter->restore();
    case CE_DockWidgetTitle: draw().strip("sunken", Qt::TopEdge); break;
    default: break;
    }
    QProxyStyle::drawControl(element, option, painter, widget);
}

void ConsoleStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                                      const QWidget *widget) const
{
    const auto draw = [&] { return StylePainter(*this, *option, *painter, widget); };
    if (const auto *button = qstyleoption_cast<const QStyleOptionToolButton *>(option))
        return draw().toolButton(*button);
    if (const auto *box = qstyleoption_cast<const QStyleOptionComboBox *>(option))
        return draw().comboBox(*box);
    if (const auto *box = qstyleoption_cast<const QStyleOptionSpinBox *>(option))
        return draw().spinBox(*box);
    if (const auto *bar = qstyleoption_cast<const QStyleOptionSlider *>(option); bar && control == CC_ScrollBar)
        return draw().scrollBar(*bar);
    QProxyStyle::drawComplexControl(control, option, painter, widget);
}

QSize ConsoleStyle::sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size, const QWidget *widget) const
{
    const QSize defaultValue = QProxyStyle::sizeFromContents(type, option, size, widget);
    if (const auto *button = qstyleoption_cast<const QStyleOptionToolButton *>(option); button && type == CT_ToolButton)
        return toolButtonSize(*button, size);
    switch (type) {
    case CT_PushButton: return {size.width() + 26, controlHeight(option->fontMetrics)};
    case CT_LineEdit:
    case CT_ComboBox:
    case CT_SpinBox: return {defaultValue.width() + 10, controlHeight(option->fontMetrics)};
    case CT_HeaderSection: return headerSize(*option, defaultValue);
    case CT_TabBarTab: return {defaultValue.width(), controlHeight(option->fontMetrics) + 2};
    case CT_MenuItem: return defaultValue.height() >= option->fontMetrics.height() ? defaultValue + QSize(8, 6) : defaultValue;
    default: return defaultValue;
    }
}

QRect ConsoleStyle::subControlRect(ComplexControl control, const QStyleOptionComplex *option, SubControl part, const QWidget *widget) const
{
    const auto *bar = control == CC_ScrollBar ? qstyleoption_cast<const QStyleOptionSlider *>(option) : nullptr;
    if (!bar) {
        const QRect defaultValue = QProxyStyle::subControlRect(control, option, part, widget);
        const bool isText =
            (control == CC_ComboBox && part == SC_ComboBoxEditField) || (control == CC_SpinBox && part == SC_SpinBoxEditField);
        return isText ? defaultValue.adjusted(4, 0, 0, 0) : defaultValue;
    }
    if (part == SC_ScrollBarAddLine || part == SC_ScrollBarSubLine)
        return {};
    const bool isHorizontal = bar->orientation == Qt::Horizontal;
    const int extent = pixelMetric(PM_ScrollBarExtent, option, widget);
    QStyleOptionSlider longer = *bar; // moves the arrow buttons outside the visible area
    longer.rect.setSize(bar->rect.size() + (isHorizontal ? QSize(2 * extent, 0) : QSize(0, 2 * extent)));
    return QProxyStyle::subControlRect(control, &longer, part, widget).translated(isHorizontal ? -extent : 0, isHorizontal ? 0 : -extent);
}

QRect ConsoleStyle::subElementRect(SubElement element, const QStyleOption *option, const QWidget *widget) const
{
    const QRect defaultValue = QProxyStyle::subElementRect(element, option, widget);
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    return element == SE_LineEditContents && frame && frame->lineWidth > 0 ? defaultValue.adjusted(4, 0, -4, 0) : defaultValue;
}

QIcon ConsoleStyle::standardIcon(StandardPixmap name, const QStyleOption *option, const QWidget *widget) const
{
    switch (name) {
    case SP_LineEditClearButton:
    case SP_TitleBarCloseButton:
    case SP_DockWidgetCloseButton: return icon(u"x"_s);
    case SP_TitleBarNormalButton: return icon(u"maximize-2"_s);
    default: return QProxyStyle::standardIcon(name, option, widget);
    }
}

int ConsoleStyle::pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const
{
    switch (metric) {
    case PM_HeaderMargin: return 7; // same as a cell's margin
    case PM_DefaultFrameWidth: return 2; // room for the rounded corners
    case PM_ScrollBarExtent: return 11;
    case PM_SplitterWidth: return 10;
    case PM_IndicatorWidth:
    case PM_IndicatorHeight:
    case PM_ExclusiveIndicatorWidth:
    case PM_ExclusiveIndicatorHeight: return 16;
    case PM_CheckBoxLabelSpacing:
    case PM_RadioButtonLabelSpacing: return 7;
    case PM_MenuBarVMargin: return 3;
    case PM_ToolBarItemSpacing: return 6;
    case PM_ToolBarItemMargin: return 5;
    case PM_TabBarTabOverlap:
    case PM_TabBarTabShiftVertical: return 0;
    case PM_TabBarBaseOverlap: return 1;
    default: return QProxyStyle::pixelMetric(metric, option, widget);
    }
}

int ConsoleStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget, QStyleHintReturn *returnData) const
{
    switch (hint) {
    case SH_EtchDisabledText:
    case SH_ItemView_ActivateItemOnSingleClick:
    case SH_ComboBox_Popup:
    case SH_DialogButtonBox_ButtonsHaveIcons: return 0;
    case SH_FormLayoutWrapPolicy: return QFormLayout::WrapLongRows;
    case SH_FormLayoutFieldGrowthPolicy: return QFormLayout::AllNonFixedFieldsGrow;
    case SH_FormLayoutLabelAlignment: return Qt::AlignLeft | Qt::AlignVCenter;
    default: return QProxyStyle::styleHint(hint, option, widget, returnData);
    }
}

} // namespace mdash::console

#include "moc_consolestyle.cpp"
